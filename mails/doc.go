// Package mails says what the mails of a server say, and hands them to a mail server. It keeps
// nothing: the queue is in engine/internal/people.
//
//	text.go            what each mail says, in English and German, and the fields of a text
//	text_customers.go  those of gift cards that were bought
//	text_automations.go  those that go out by themselves: birthdays, reminders, budgets
//	text_requests.go     those between who asks and who releases
//	render.go          a text with its fields filled in, as plain text and as HTML
//	forms.go           how a language writes amounts and days
//	page.go            a text as a page for a browser
//	smtp.go            the mail server
//
// # Invariants
//
//   - ML1 What fills a field stays text: it begins no header, no line of the protocol, no element
//     of a page, and no other field.
//   - ML2 Send returns nil only when the mail server has taken the mail over. An error that
//     Refused knows means that it never will.
package mails
