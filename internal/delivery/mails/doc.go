// Package mails renders email templates and sends them over SMTP. It is stateless; the queue is in
// engine/internal/access.
//
// # Invariants
//
//   - ML1 Placeholder values cannot inject headers, SMTP commands, HTML or other placeholders.
//   - ML2 Send returns nil only if the server accepted the message. An error for which Refused is
//     true is permanent.
package mails
