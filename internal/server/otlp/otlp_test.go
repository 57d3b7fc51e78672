package otlp

import (
	"slices"
	"strings"
	"testing"

	"go.opentelemetry.io/otel/attribute"
	"go.opentelemetry.io/otel/codes"
	sdk "go.opentelemetry.io/otel/sdk/trace"
	"go.opentelemetry.io/otel/sdk/trace/tracetest"

	"github.com/scrip-engine/scrip/internal/sys/tracing"
)

func TestEnabled(t *testing.T) {
	t.Parallel()
	const (
		endpoint = "OTEL_EXPORTER_OTLP_ENDPOINT"
		protocol = "OTEL_EXPORTER_OTLP_PROTOCOL"
		exporter = "OTEL_TRACES_EXPORTER"
		url      = "http://collector.invalid" // only parsed
	)
	type env = map[string]string
	for _, tc := range []struct {
		env     env
		want    bool
		invalid string
	}{
		{env: env{}},
		{env: env{protocol: "grpc", "OTEL_SERVICE_NAME": "shop"}},
		{env: env{endpoint: url}, want: true},
		{env: env{"OTEL_EXPORTER_OTLP_TRACES_ENDPOINT": url}, want: true},
		{env: env{exporter: "otlp"}, want: true},
		{env: env{endpoint: url, exporter: "none"}},
		{env: env{endpoint: url, "OTEL_SDK_DISABLED": "TRUE"}},
		{env: env{endpoint: url, protocol: "grpc", "OTEL_EXPORTER_OTLP_TRACES_PROTOCOL": "http/protobuf"}, want: true},
		{env: env{endpoint: url, protocol: "grpc"}, invalid: protocol},
		{env: env{exporter: "zipkin"}, invalid: exporter},
		{env: env{endpoint: "collector.invalid:4318"}, invalid: endpoint},
	} {
		got, err := enabled(func(name string) string { return tc.env[name] })
		if got != tc.want || (err != nil) != (tc.invalid != "") || err != nil && !strings.Contains(err.Error(), tc.invalid) {
			t.Errorf("%v: got %v, %v; want %v, invalid variable %q", tc.env, got, err, tc.want, tc.invalid)
		}
	}
}

func TestSpansAreBoundedAndSanitized(t *testing.T) {
	t.Parallel()
	recorder := tracetest.NewSpanRecorder()
	tracer := newTracer(sdk.NewTracerProvider(sdk.WithSpanProcessor(recorder), sdk.WithSampler(sdk.AlwaysSample())))
	request := tracer.StartRequest("SECRET", "", "malformed", "")
	request.SetScheme("https")
	for range stageSpansMax + 1 {
		tracing.End(request.Start(tracing.Evaluate), nil)
	}
	request.Start(tracing.Commit).End(true)
	request.End(503, "unavailable")

	spans := recorder.Ended()
	if len(spans) != stageSpansMax+2 {
		t.Fatalf("%d spans, want %d", len(spans), stageSpansMax+2)
	}
	commit, root := spans[stageSpansMax], spans[stageSpansMax+1]
	if root.Name() != "HTTP" || root.Parent().IsValid() {
		t.Errorf("request span %q has the parent %v", root.Name(), root.Parent())
	}
	for key, want := range map[string]string{"url.scheme": "https", "error.type": "503"} {
		if !slices.Contains(root.Attributes(), attribute.String(key, want)) {
			t.Errorf("attributes = %v, want %s=%s", root.Attributes(), key, want)
		}
	}
	if commit.Status().Code != codes.Error || root.Status().Code != codes.Error {
		t.Errorf("statuses %v and %v, want errors", commit.Status(), root.Status())
	}
}
