package cli

import (
	"bufio"
	"context"
	"fmt"
	"io"
	"net/http"
	"strconv"
	"strings"
)

const residentMetric = "process_resident_memory_bytes "

// memoryFrom reads the memory of a server from its metrics.
func memoryFrom(opsURL string) func(ctx context.Context) (int64, error) {
	return func(ctx context.Context) (int64, error) {
		req, err := http.NewRequestWithContext(ctx, http.MethodGet, opsURL+"/metrics", nil)
		if err != nil {
			return 0, err
		}
		transport := &http.Transport{DisableKeepAlives: true}
		res, err := (&http.Client{Transport: transport}).Do(req)
		if err != nil {
			return 0, err
		}
		defer res.Body.Close()
		for lines := bufio.NewScanner(io.LimitReader(res.Body, opsResponseBytesMax)); lines.Scan(); {
			if text, ok := strings.CutPrefix(lines.Text(), residentMetric); ok {
				n, err := strconv.ParseFloat(text, 64)
				return int64(n), err
			}
		}
		return 0, fmt.Errorf("%s does not report memory usage", opsURL)
	}
}
