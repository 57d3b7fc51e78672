// Package tracing passes a request's span from the HTTP server to the engine and the log without
// linking them to a tracing SDK. Package otlp implements its interfaces.
//
// Stages have no attributes, so they cannot leak codes or personal data. For an untraced request,
// nothing in tracing.go allocates.
package tracing
