package otlp

import (
	"log/slog"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
)

// startWithVariable starts tracing with one more variable, and returns the log.
func startWithVariable(t *testing.T, name, value string) (log string) {
	t.Helper()
	collector := httptest.NewServer(http.NotFoundHandler())
	defer collector.Close()
	t.Setenv("OTEL_EXPORTER_OTLP_TRACES_ENDPOINT", collector.URL)
	t.Setenv(name, value)

	var out strings.Builder
	tracer, stop, err := Start(t.Context(), "v0", "", slog.New(slog.NewTextHandler(&out, nil)))
	if err != nil || tracer == nil {
		t.Fatalf("tracing is off: %v", err)
	}
	stop()

	return out.String()
}

func TestMalformedResourceAttributesAreIgnored(t *testing.T) {
	const name = "OTEL_RESOURCE_ATTRIBUTES"
	if log := startWithVariable(t, name, "env=prod,"); !strings.Contains(log, name) {
		t.Errorf("log = %q, want a warning about %s", log, name)
	}
}

func TestMalformedHeadersAreNotLogged(t *testing.T) {
	for _, name := range []string{"OTEL_EXPORTER_OTLP_HEADERS", "OTEL_EXPORTER_OTLP_TRACES_HEADERS"} {
		t.Run(name, func(t *testing.T) {
			for _, value := range []string{"Authorization: Bearer s3cret", "Authorization: Basic s3cret==", "Authorization=s3cret%zz"} {
				if log := startWithVariable(t, name, value); strings.Contains(log, "s3cret") || !strings.Contains(log, "header") {
					t.Errorf("log = %q, want a warning without the token", log)
				}
			}
		})
	}
}
