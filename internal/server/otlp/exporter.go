package otlp

import (
	"context"
	"fmt"
	"log/slog"
	"net/url"
	"os"
	"strings"
	"time"

	"github.com/go-logr/logr"
	"go.opentelemetry.io/otel"
	"go.opentelemetry.io/otel/attribute"
	"go.opentelemetry.io/otel/exporters/otlp/otlptrace/otlptracehttp"
	"go.opentelemetry.io/otel/sdk/resource"
	sdk "go.opentelemetry.io/otel/sdk/trace"

	"github.com/scrip-engine/scrip/internal/sys/loglimit"
	"github.com/scrip-engine/scrip/internal/sys/tracing"
)

// flushTimeout bounds how long an unresponsive collector delays shutdown.
const flushTimeout = 3 * time.Second

// Start returns the tracer that the environment configures and a function that flushes and stops
// it. Both are nil if tracing is off. node is empty on a single server.
//
// Start sets the SDK's process-wide logger. Spans are exported in the background, and dropped when
// the queue is full.
func Start(ctx context.Context, version, node string, log *slog.Logger) (_ tracing.Tracer, stop func(), _ error) {
	if on, err := enabled(os.Getenv); !on {
		return nil, nil, err
	}
	var limit loglimit.Lines
	report := func(err error) {
		if skipped, due := limit.Due("tracing", time.Now()); due {
			log.Warn("tracing failed", "error", err, "times", skipped+1)
		}
	}
	otel.SetErrorHandler(otel.ErrorHandlerFunc(report))
	otel.SetLogger(logr.FromSlogHandler(messagesOnly{log.Handler()}))

	if err := discardMalformedAttributes(ctx, log); err != nil {
		return nil, nil, err
	}

	defaults := []attribute.KeyValue{attribute.String("service.name", "scrip"), attribute.String("service.version", version)}
	if node != "" {
		defaults = append(defaults, attribute.String("service.instance.id", node))
	}
	service, err := resource.New(ctx, resource.WithAttributes(defaults...), resource.WithTelemetrySDK(), resource.WithFromEnv())
	if err != nil {
		return nil, nil, fmt.Errorf("describe the service: %w", err)
	}
	exporter, err := otlptracehttp.New(ctx)
	if err != nil {
		return nil, nil, fmt.Errorf("start the OTLP exporter: %w", err)
	}
	provider := sdk.NewTracerProvider(sdk.WithResource(service), sdk.WithBatcher(exporter))
	return newTracer(provider), func() {
		ctx, cancel := context.WithTimeout(context.Background(), flushTimeout)
		defer cancel()
		if err := provider.Shutdown(ctx); err != nil {
			report(err)
		}
	}, nil
}

// enabled interprets the variables that the Go SDK leaves to the application. It also validates
// the endpoint, because the SDK would replace an invalid one with its default.
func enabled(getenv func(string) string) (bool, error) {
	keyword := func(name string) string { return strings.ToLower(strings.TrimSpace(getenv(name))) }
	effective := func(option string) string {
		if name := "OTEL_EXPORTER_OTLP_TRACES_" + option; keyword(name) != "" {
			return name
		}
		return "OTEL_EXPORTER_OTLP_" + option
	}
	exporter, endpoint, protocol := keyword("OTEL_TRACES_EXPORTER"), keyword(effective("ENDPOINT")), keyword(effective("PROTOCOL"))
	switch {
	case keyword("OTEL_SDK_DISABLED") == "true", exporter == "none", exporter == "" && endpoint == "":
		return false, nil
	case exporter != "" && exporter != "otlp":
		return false, fmt.Errorf("OTEL_TRACES_EXPORTER is %q: use otlp or none", exporter)
	case protocol != "" && protocol != "http/protobuf":
		return false, fmt.Errorf("%s is %q: use http/protobuf and the collector's HTTP port, usually 4318", effective("PROTOCOL"), protocol)
	case endpoint != "" && !isHTTP(endpoint):
		return false, fmt.Errorf("%s must be an http:// or https:// URL", effective("ENDPOINT"))
	}
	return true, nil
}

func isHTTP(endpoint string) bool {
	u, err := url.Parse(endpoint)
	return err == nil && u.Hostname() != "" && (u.Scheme == "http" || u.Scheme == "https")
}
