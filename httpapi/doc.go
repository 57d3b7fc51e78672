// Package httpapi serves the engine over HTTP, with the paths, fields, statuses and error keys of
// Voucherify's v1 API plus Scrip's extensions. It handles authentication, limits and encoding.
// Business logic, Raft and storage are behind engine.Services.
//
// Invariants:
//
//   - H1 No connection buffer is referenced after its handler returns, since fasthttp reuses it.
//     The body is copied once, and decoded values may alias the copy (wire's ownership rule). The
//     fast path reuses a redemption's copy after responding.
//   - H2 Every response has an X-Request-Id and is not cacheable. One function writes all failures,
//     with a help link and a wire.Error body whose outcome states whether the operation may have
//     happened (P5).
//   - H3 Credentials are checked before the body is read. At most 16 KiB of an unauthenticated
//     request is read.
//   - H4 The table in routes.go defines routing, permissions, the treatment of personal data,
//     approvals, priorities, the read barrier, limits and metric labels. A test compares it with
//     docs/openapi.yaml in both directions.
//   - H5 A panic, even in a stream writer, fails one request (500, outcome unknown) and never the
//     process.
//   - H6 A truncated transfer never appears complete. A truncated upload is an error although
//     fasthttp reports a normal EOF. A failed download closes its connection before the response
//     ends.
//   - H7 Metric labels come from the route table. Logs show the last four characters of a code, and
//     never a token, body or customer.
//   - H8 Everything is bounded (P10); see limits.go.
//
// An unknown ID, a wrong token and a missing header get the same 401. The ops server requires a
// token if one is configured, and should be reachable only by operators.
package httpapi
