package otlp

import (
	"context"
	"log/slog"
	"os"

	"go.opentelemetry.io/otel/sdk/resource"
)

// discardMalformedAttributes ignores all of an invalid OTEL_RESOURCE_ATTRIBUTES, as the specification
// requires. It unsets the variable, because the SDK reads it again for every tracer provider.
func discardMalformedAttributes(ctx context.Context, log *slog.Logger) error {
	if _, err := resource.New(ctx, resource.WithFromEnv()); err == nil {
		return nil
	}

	log.Warn("ignoring OTEL_RESOURCE_ATTRIBUTES, which must be a list of key=value pairs")

	return os.Unsetenv("OTEL_RESOURCE_ATTRIBUTES")
}

// messagesOnly drops the attributes of the SDK's log records. They quote the variables that it
// cannot parse, and headers and endpoints contain credentials.
type messagesOnly struct{ slog.Handler }

// Handle implements slog.Handler.
func (h messagesOnly) Handle(ctx context.Context, r slog.Record) error {
	redacted := slog.NewRecord(r.Time, r.Level, "OpenTelemetry diagnostic; check the OTEL_ variables", r.PC)
	redacted.AddAttrs(slog.String("step", r.Message))

	return h.Handler.Handle(ctx, redacted)
}

// WithAttrs implements slog.Handler.
func (h messagesOnly) WithAttrs([]slog.Attr) slog.Handler { return h }

// WithGroup implements slog.Handler.
func (h messagesOnly) WithGroup(string) slog.Handler { return h }
