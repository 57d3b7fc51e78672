// Package client is the Go client for Scrip's REST API.
//
// It guarantees:
//
//   - C1 Every mutating POST carries an idempotency key, supplied by the caller or generated once
//     per call, so a retry never redeems twice (P3).
//   - C2 A call returns a result, an *Error meaning not done, or an *Error for which [IsUnknown] is
//     true, with the key to retry with (P5). A write that gets no response is unknown, and stays
//     unknown even if a later attempt is not done (Error.Unsettled).
//   - C3 Declines are not retried. Retries are limited in number and time, honor Retry-After and
//     use jitter.
//   - C4 Responses and stream lines are limited in size (P10), and stalled transfers are aborted.
//   - C5 [Client.Follow] delivers every event at least once and in order, resuming after
//     reconnects.
//   - C6 Redirects are not followed, so the token goes only to the configured address.
//
// A Client is safe for concurrent use. Methods do not retain their arguments, and the caller owns
// the results. Validate adds a key to a session without one, so give each cart its own session. The
// package does not cache, log or evaluate codes, and depends only on the wire types.
package client
