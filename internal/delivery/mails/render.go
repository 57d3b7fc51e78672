package mails

import (
	"html"
	"slices"
	"strings"
	"unicode"
)

// Message is a rendered email.
type Message struct {
	// ID is stable across retries, so that mailboxes can deduplicate.
	ID      string
	To      string
	Subject string
	// Text and HTML are alternative bodies.
	Text, HTML string
	// Stop is the one-click unsubscribe URL (RFC 8058), if any.
	Stop string
}

// valueBytesMax limits a placeholder value. Links are the longest.
const valueBytesMax = 2 << 10

// Fill renders t. Placeholders without a value are omitted.
func (t Text) Fill(values map[string]string) Message {
	body, plain := t.bodyFor(values)
	return Message{
		Stop:    plain(fieldUnsubscribe),
		Subject: strings.TrimSpace(fill(sanitize(t.Subject), func(name string) string { return sanitize(values[name]) })),
		Text:    tidy(fill(body, plain)),
		HTML:    pageHead + `</head><body style="` + styleBody + `"><div style="max-width:560px">` + renderHTML(body, plain) + pageFoot,
	}
}

// bodyFor returns the body without lines whose optional values are empty, and a lookup for
// sanitized values.
func (t Text) bodyFor(values map[string]string) (body string, value func(name string) string) {
	value = func(name string) string {
		if name == fieldMessage {
			return sanitizeLines(values[name])
		}
		return sanitize(values[name])
	}
	var lines []string
	dropped := false
	for line := range strings.Lines(strings.ReplaceAll(t.Body, "\r", "")) {
		isEmpty := func(name string) bool {
			return strings.Contains(line, "{"+name+"}") && strings.TrimSpace(value(name)) == ""
		}
		switch {
		case slices.ContainsFunc(optionalFields[:], isEmpty) && !strings.Contains(line, "{"+fieldCode+"}") && !strings.Contains(line, "{"+fieldUnsubscribe+"}"):
			dropped = true
		// a whole paragraph was dropped
		case dropped && line == "\n" && (len(lines) == 0 || lines[len(lines)-1] == "\n"):
		default:
			lines, dropped = append(lines, line), false
		}
	}
	return strings.Join(lines, ""), value
}

// fill substitutes placeholders in one pass, so values are never expanded (ML1).
func fill(text string, value func(name string) string) string {
	return placeholderPattern.ReplaceAllStringFunc(text, func(f string) string { return value(f[1 : len(f)-1]) })
}

// tidy takes away the space that an empty name leaves before a comma.
func tidy(text string) string { return strings.ReplaceAll(text, " ,", ",") }

func isControl(r rune) bool { return unicode.IsControl(r) || r == '\u2028' || r == '\u2029' }

// sanitize truncates value, flattens it to one line and removes bidi controls.
func sanitize(value string) string {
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

func sanitizeLines(value string) string {
	lines := strings.Split(strings.ReplaceAll(value[:min(len(value), valueBytesMax)], "\r\n", "\n"), "\n")
	for i := range lines {
		lines[i] = sanitize(lines[i])
	}
	return strings.Join(lines, "\n")
}

const (
	pageHead = `<!doctype html><html><head><meta charset="utf-8">`
	pageFoot = `</div></body></html>`
)

// Email clients support only basic inline styles.
const (
	styleBody = "margin:0;padding:24px;font:16px/1.5 system-ui,-apple-system,'Segoe UI',sans-serif;color:#1c2024;background:#ffffff"
	styleCode = "font-size:28px;letter-spacing:4px"
)

// renderHTML renders the body as HTML with clickable links and prominent codes.
func renderHTML(body string, value func(name string) string) string {
	var b strings.Builder
	for _, paragraph := range strings.Split(strings.TrimSpace(body), "\n\n") {
		if paragraph = strings.TrimSpace(paragraph); paragraph == "" {
			continue
		}
		// HTML escaping leaves placeholder braces intact.
		text := fill(html.EscapeString(paragraph), func(name string) string {
			v := html.EscapeString(value(name))
			switch {
			case (name == fieldLink || name == fieldUnsubscribe) && v != "":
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
