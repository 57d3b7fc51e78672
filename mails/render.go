package mails

import (
	"html"
	"slices"
	"strings"
	"unicode"
)

// Message is a mail as it is sent.
type Message struct {
	// ID is the same when a mail is sent again, so that mailboxes show it once.
	ID      string
	To      string
	Subject string
	// Text and HTML say the same.
	Text, HTML string
	// Stop is the address at which one request ends such mails (RFC 8058); "" for none.
	Stop string
}

// valueBytesMax bounds what fills a field: the longest is a link.
const valueBytesMax = 2 << 10

// Fill puts values into the fields of a text. A field without a value is left out.
func (t Text) Fill(values map[string]string) Message {
	body, plain := t.bodyFor(values)
	return Message{
		Stop:    plain(fieldStop),
		Subject: strings.TrimSpace(fill(clean(t.Subject), func(name string) string { return clean(values[name]) })),
		Text:    tidy(fill(body, plain)),
		HTML:    pageHead + `</head><body style="` + styleBody + `"><div style="max-width:560px">` + paragraphs(body, plain) + pageFoot,
	}
}

// bodyFor is the body without the lines that say nothing, and what fills its fields.
func (t Text) bodyFor(values map[string]string) (body string, value func(name string) string) {
	value = func(name string) string {
		if name == fieldMessage {
			return cleanLines(values[name])
		}
		return clean(values[name])
	}
	var kept []string
	dropped := false
	for line := range strings.Lines(strings.ReplaceAll(t.Body, "\r", "")) {
		isEmpty := func(name string) bool {
			return strings.Contains(line, "{"+name+"}") && strings.TrimSpace(value(name)) == ""
		}
		switch {
		case slices.ContainsFunc(optional[:], isEmpty) && !strings.Contains(line, "{"+fieldCode+"}") && !strings.Contains(line, "{"+fieldStop+"}"):
			dropped = true
		case dropped && line == "\n" && (len(kept) == 0 || kept[len(kept)-1] == "\n"): // it was a paragraph
		default:
			kept, dropped = append(kept, line), false
		}
	}
	return strings.Join(kept, ""), value
}

// fill replaces fields once: what fills one is not looked at again (ML1).
func fill(text string, value func(name string) string) string {
	return field.ReplaceAllStringFunc(text, func(f string) string { return value(f[1 : len(f)-1]) })
}

// tidy takes away the space that an empty name leaves before a comma.
func tidy(text string) string { return strings.ReplaceAll(text, " ,", ",") }

func isControl(r rune) bool { return unicode.IsControl(r) || r == '\u2028' || r == '\u2029' }

// clean makes one line of a value, without what turns the direction of the text around it.
func clean(value string) string {
	if len(value) > valueBytesMax {
		value = value[:valueBytesMax]
	}
	return strings.ToValidUTF8(strings.Map(func(r rune) rune {
		switch {
		case isControl(r):
			return ' '
		case unicode.Is(unicode.Bidi_Control, r):
			return -1
		}
		return r
	}, value), "")
}

// cleanLines is clean for each line of a value.
func cleanLines(value string) string {
	lines := strings.Split(strings.ReplaceAll(value[:min(len(value), valueBytesMax)], "\r\n", "\n"), "\n")
	for i := range lines {
		lines[i] = clean(lines[i])
	}
	return strings.Join(lines, "\n")
}

// What every page begins and ends with.
const (
	pageHead = `<!doctype html><html><head><meta charset="utf-8">`
	pageFoot = `</div></body></html>`
)

// Mail programs know few styles, and those only at the element.
const (
	styleBody = "margin:0;padding:24px;font:16px/1.5 system-ui,-apple-system,'Segoe UI',sans-serif;color:#1c2024;background:#ffffff"
	styleCode = "font-size:28px;letter-spacing:4px"
)

// paragraphs are the text as HTML, with links that open, and codes that are easy to read.
func paragraphs(body string, value func(name string) string) string {
	var b strings.Builder
	for _, paragraph := range strings.Split(strings.TrimSpace(body), "\n\n") {
		if paragraph = strings.TrimSpace(paragraph); paragraph == "" {
			continue
		}
		// The braces of fields are no letters that HTML escapes.
		text := fill(html.EscapeString(paragraph), func(name string) string {
			v := html.EscapeString(value(name))
			switch {
			case (name == fieldLink || name == fieldStop) && v != "":
				return `<a href="` + v + `">` + v + `</a>`
			case name == fieldMessage:
				return `<i>` + v + `</i>`
			case name == fieldCode:
				return `<b style="` + styleCode + `">` + v + `</b>`
			}
			return v
		})
		b.WriteString("<p>" + strings.ReplaceAll(tidy(text), "\n", "<br>") + "</p>")
	}
	return b.String()
}
