package mails

import (
	"encoding/base64"
	"html"
)

// Page is a text for a browser, and for paper: the subject is its heading. picture is an SVG that stands below it; nil for none.
// It has no script, and asks for nothing else.
func (t Text) Page(language string, values map[string]string, picture []byte) string {
	below := ""
	if picture != nil {
		below = `<img alt="" width="180" height="180" src="data:image/svg+xml;base64,` + base64.StdEncoding.EncodeToString(picture) + `">`
	}
	return t.framed(language, values, below)
}

// Question is Page with a button below it, which says the subject and posts to the page's own address.
func (t Text) Question(language string, values map[string]string) string {
	return t.framed(language, values, `<form method="post"><button style="font:inherit;padding:12px 24px">`+html.EscapeString(t.Fill(values).Subject)+`</button></form>`)
}

const styleFrame = "max-width:560px;margin:auto;padding:32px;border:1px solid #8b8d98;border-radius:16px;text-align:center;overflow-wrap:anywhere"

func (t Text) framed(language string, values map[string]string, below string) string {
	body, plain := t.bodyFor(values)
	title := html.EscapeString(t.Fill(values).Subject)
	return pageHead + `<meta name="viewport" content="width=device-width,initial-scale=1"><title>` + title + `</title></head>` +
		`<body lang="` + html.EscapeString(language) + `" style="` + styleBody + `"><div style="` + styleFrame + `"><h1>` + title + `</h1>` +
		paragraphs(body, plain) + below + pageFoot
}
