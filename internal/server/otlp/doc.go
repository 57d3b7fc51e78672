// Package otlp exports traces over OTLP/HTTP. It is the only package that imports the OpenTelemetry
// SDK, and only internal/server imports it, so programs that embed Scrip do not link the SDK.
package otlp
