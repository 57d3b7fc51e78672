package httpapi

import (
	"sync"
	"sync/atomic"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"github.com/scrip-engine/scrip/internal/sys/cpugate"
	"github.com/scrip-engine/scrip/wire"
)

var classes = [...]string{"1xx", "2xx", "3xx", "4xx", "5xx"}

// latencyBuckets roughly double from the fastest rejection to the request timeout.
var latencyBuckets = []float64{
	.000025, .00005, .0001, .00025, .0005, .001, .0025, .005, .01, .025, .05, .1, .25, .5, 1, 2.5, 5, 10,
}

// metrics holds the server's collectors. Labels come from the route table (H7).
type metrics struct {
	requests    *prometheus.CounterVec
	seconds     *prometheus.HistogramVec
	received    *prometheus.CounterVec
	sent        *prometheus.CounterVec
	inFlight    prometheus.GaugeFunc
	limit       prometheus.GaugeFunc
	streams     prometheus.Gauge
	certificate prometheus.GaugeFunc
	panics      prometheus.Counter
	// malformed counts broken headers and timeouts.
	malformed prometheus.Counter
	errors    map[string]prometheus.Counter // by error key
}

func newMetrics(reg prometheus.Registerer, serving, limit *atomic.Int64, queues *scheduler, certificateEnd func() float64) (*metrics, error) {
	counter := func(name, help string, labels ...string) *prometheus.CounterVec {
		return prometheus.NewCounterVec(prometheus.CounterOpts{Name: "scrip_httpapi_" + name, Help: help}, labels)
	}
	m := &metrics{
		requests: counter("requests_total", "Requests by route and status class.", "route", "class"),
		seconds: prometheus.NewHistogramVec(prometheus.HistogramOpts{
			Name:    "scrip_httpapi_request_seconds",
			Help:    "Seconds from parsing the request header to writing the response, or to the start of a stream.",
			Buckets: latencyBuckets,
		}, []string{"route"}),
		received: counter("received_bytes_total", "Bytes of request bodies read.", "route"),
		sent:     counter("sent_bytes_total", "Bytes of response bodies.", "route"),
		inFlight: prometheus.NewGaugeFunc(prometheus.GaugeOpts{
			Name: "scrip_httpapi_in_flight_requests", Help: "Requests in flight, excluding uploads and streams.",
		}, func() float64 { return float64(serving.Load()) }),
		limit: prometheus.NewGaugeFunc(prometheus.GaugeOpts{
			Name: "scrip_httpapi_places_requests", Help: "Limit on concurrent requests; decreases under CPU saturation.",
		}, func() float64 { return float64(limit.Load()) }),
		streams: prometheus.NewGauge(prometheus.GaugeOpts{
			Name: "scrip_httpapi_open_streams", Help: "Open event streams and downloads.",
		}),
		certificate: prometheus.NewGaugeFunc(prometheus.GaugeOpts{
			Name: "scrip_httpapi_certificate_end_time_seconds", Help: "Time at which the API certificate expires, in Unix seconds; 0 without TLS.",
		}, certificateEnd),
		panics: prometheus.NewCounter(prometheus.CounterOpts{
			Name: "scrip_httpapi_panics_total", Help: "Requests that ended with a panic.",
		}),
		malformed: prometheus.NewCounter(prometheus.CounterOpts{
			Name: "scrip_httpapi_malformed_total", Help: "Malformed requests: invalid HTTP, or timed out before completion.",
		}),
	}
	errors := counter("errors_total", "Errors returned, by error key.", "error")
	m.errors = make(map[string]prometheus.Counter)
	for _, k := range wire.Keys() {
		m.errors[k.Key] = errors.WithLabelValues(k.Key)
	}
	if reg == nil {
		return m, nil
	}
	all := []prometheus.Collector{
		errors, m.requests, m.seconds, m.received, m.sent, m.inFlight, m.limit, m.streams, m.certificate, m.panics, m.malformed,
		newQueueGauges(queues.browse, queues.reports),
	}
	for _, c := range all {
		if err := reg.Register(c); err != nil {
			return nil, err
		}
	}
	return m, nil
}

// queueGauges reports the length of each priority's queue.
type queueGauges struct {
	desc            *prometheus.Desc
	browse, reports *cpugate.Gate
}

func newQueueGauges(browse, reports *cpugate.Gate) queueGauges {
	const help = "Requests waiting for a core, by priority: browse or report."

	return queueGauges{prometheus.NewDesc("scrip_httpapi_queued_requests", help, []string{"priority"}, nil), browse, reports}
}

// Describe implements prometheus.Collector.
func (g queueGauges) Describe(out chan<- *prometheus.Desc) { out <- g.desc }

// Collect implements prometheus.Collector.
func (g queueGauges) Collect(out chan<- prometheus.Metric) {
	out <- prometheus.MustNewConstMetric(g.desc, prometheus.GaugeValue, float64(g.browse.Waiting()), "browse")
	out <- prometheus.MustNewConstMetric(g.desc, prometheus.GaugeValue, float64(g.reports.Waiting()), "report")
}

// routeMetrics holds a route's 27 series. They are created on first use, since most routes go
// unused.
type routeMetrics struct {
	name     string
	of       *metrics
	begin    sync.Once
	requests [len(classes)]prometheus.Counter
	seconds  prometheus.Observer
	received prometheus.Counter
	sent     prometheus.Counter
}

// route returns a route's metrics. Redemption series are created eagerly for alerts and the
// dashboard.
func (m *metrics) route(name string, redeems bool) *routeMetrics {
	r := &routeMetrics{name: name, of: m}
	if redeems {
		r.begin.Do(r.open)
	}
	return r
}

func (r *routeMetrics) open() {
	r.seconds = r.of.seconds.WithLabelValues(r.name)
	r.received, r.sent = r.of.received.WithLabelValues(r.name), r.of.sent.WithLabelValues(r.name)
	for i, class := range classes {
		r.requests[i] = r.of.requests.WithLabelValues(r.name, class)
	}
}

// sentCounter returns the byte counter for streamed responses.
func (r *routeMetrics) sentCounter() prometheus.Counter {
	r.begin.Do(r.open)
	return r.sent
}

func (r *routeMetrics) observe(status int, took time.Duration, received, sent int) {
	r.begin.Do(r.open)
	if class := status/100 - 1; class >= 0 && class < len(classes) {
		r.requests[class].Inc()
	}
	r.seconds.Observe(took.Seconds())
	r.received.Add(float64(received))
	r.sent.Add(float64(sent))
}
