// Package webhooks signs and delivers events over HTTP. Queueing and retries are in
// engine/internal/events.
//
// # Invariants
//
//   - WH1 Nothing is sent to a non-public address unless the operator allows its network (SSRF
//     protection). The check uses the dialed address, to defeat DNS rebinding. Redirects and
//     proxies are not used.
//   - WH2 Send returns nil only for a 2xx response.
package webhooks
