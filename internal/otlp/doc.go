// Package otlp exports traces over OTLP/HTTP. It is the only package that imports the
// OpenTelemetry SDK, and only cmd/scrip imports it, so programs that embed Scrip do not link the SDK.
//
//	exporter.go  configuration from OTEL_* variables, startup and shutdown
//	spans.go     the implementation of package tracing, with every span attribute
package otlp
