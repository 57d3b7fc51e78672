package mails

import (
	"encoding/base64"
	"html"
)

// Page renders t as a printable HTML page headed by its subject, with an optional SVG below. The
// page has no scripts or external resources.
func (t Text) Page(language string, values map[string]string, picture []byte) string {
	below := ""
	if picture != nil {
		below = `<img alt="" width="180" height="180" src="data:image/svg+xml;base64,` + base64.StdEncoding.EncodeToString(picture) + `">`
	}
	return t.renderPage(language, values, below)
}

// Question is like Page with a button, labeled with the subject, that posts to the page's URL.
func (t Text) Question(language string, values map[string]string) string {
	return t.renderPage(language, values, `<form method="post"><button style="font:inherit;padding:12px 24px">`+html.EscapeString(t.Fill(values).Subject)+`</button></form>`)
}

const styleFrame = "max-width:560px;margin:auto;padding:32px;border:1px solid #8b8d98;border-radius:16px;text-align:center;overflow-wrap:anywhere"

func (t Text) renderPage(language string, values map[string]string, below string) string {
	body, plain := t.bodyFor(values)
	title := html.EscapeString(t.Fill(values).Subject)
	return pageHead + `<meta name="viewport" content="width=device-width,initial-scale=1"><title>` + title + `</title></head>` +
		`<body lang="` + html.EscapeString(language) + `" style="` + styleBody + `"><div style="` + styleFrame + `"><h1>` + title + `</h1>` +
		renderHTML(body, plain) + below + pageFoot
}
