package main

import (
	"os"
	"strings"
	"testing"
)

func TestChartMatchesThePage(t *testing.T) {
	t.Parallel()
	page, err := os.ReadFile("../../" + pageDefault)
	if err != nil {
		t.Fatal(err)
	}
	committed, err := os.ReadFile("../../docs/images/throughput.svg")
	if err != nil {
		t.Fatal(err)
	}
	if svg, err := chart(string(page)); err != nil || svg != string(committed) {
		t.Errorf("the chart is stale (error: %v): run go run . chart ../../%s", err, pageDefault)
	}
}

func TestChartScalesAMeasuredReport(t *testing.T) {
	t.Parallel()
	svg, err := chart("<!-- measured: headline -->\n" + resultsTable(fixedResults()) + ratiosTable(fixedResults(), systemService))
	if err != nil {
		t.Fatal(err)
	}
	// Scrip's 50,000 is the longest bar, and the Go service's 26,000 is drawn in proportion.
	for _, want := range []string{`width="460" height="18" fill="#2563eb"`, `width="239"`, ">26,000<"} {
		if !strings.Contains(svg, want) {
			t.Errorf("missing %s in\n%s", want, svg)
		}
	}
	if _, err := chart("no table"); err == nil {
		t.Error("a page without a table produced a chart")
	}
}
