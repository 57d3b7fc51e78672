// Package access authenticates and manages callers: API keys, public keys, team members and portal
// customers. It also implements projects, approvals, the audit log and the email queue. It builds
// on the commerce packages; permissions are defined in package staff and email templates in package
// mails.
//
//   - W1 A secret is stored as a hash and shown once. Revocation is immediate.
//   - W2 Brute-force protection for codes, passwords and links blocks only the guesser.
//   - W3 The leader sends each email once, barring a crash mid-send. No request waits for delivery.
//   - W4 The audit log attributes every change and is tamper-evident.
//   - W5 The customer portal reads and changes only that customer's data.
//   - W6 Requesters cannot approve their own requests, and an approved change is applied once.
package access
