//go:build e2e

package test

import (
	"io"
	"net/http"
	"regexp"
	"strconv"
)

// metricSum returns the sum of all series of a metric.
func (s *server) metricSum(name string) (sum float64) {
	s.t.Helper()
	h := &http.Client{Transport: &http.Transport{DisableKeepAlives: true}, Timeout: waitMax}
	res, err := h.Get(s.opsURL + "/metrics")
	if err != nil {
		s.t.Fatal(err)
	}
	defer func() { _ = res.Body.Close() }() // read to its end
	text, err := io.ReadAll(res.Body)
	series := regexp.MustCompile(`(?m)^`+name+`(?:\{.*\})? (\S+)$`).FindAllSubmatch(text, -1)
	if err != nil || len(series) == 0 {
		s.t.Fatalf("no metric %s: %v", name, err)
	}
	for _, m := range series {
		v, err := strconv.ParseFloat(string(m[1]), 64)
		if err != nil {
			s.t.Fatal(err)
		}
		sum += v
	}
	return sum
}
