package cli

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"strconv"
	"strings"

	"github.com/scrip-engine/scrip/bench"
)

// metricsFrom reads the metrics of a server's ops port.
func metricsFrom(opsURL string) bench.MetricsReader {
	return func(ctx context.Context) (_ map[string]float64, err error) {
		req, err := http.NewRequestWithContext(ctx, http.MethodGet, opsURL+"/metrics", nil)
		if err != nil {
			return nil, err
		}

		res, err := (&http.Client{Transport: &http.Transport{DisableKeepAlives: true}}).Do(req)
		if err != nil {
			return nil, err
		}
		defer func() { err = errors.Join(err, res.Body.Close()) }()

		if res.StatusCode != http.StatusOK {
			return nil, fmt.Errorf("read the metrics of %s: %s", opsURL, res.Status)
		}

		highest := map[string]float64{}

		lines := bufio.NewScanner(io.LimitReader(res.Body, opsResponseBytesMax))
		for lines.Scan() {
			series, text, _ := strings.CutLast(lines.Text(), " ")
			name, _, _ := strings.Cut(series, "{")

			if value, err := strconv.ParseFloat(text, 64); err == nil { // otherwise a comment
				highest[name] = max(highest[name], value)
			}
		}

		return highest, lines.Err()
	}
}
