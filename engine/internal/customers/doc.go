// Package customers creates, updates, merges and erases customers, resolves the customer of a
// request, and evaluates segments.
package customers
