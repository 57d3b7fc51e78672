package shopsim

import (
	"cmp"
	"context"
	"errors"
	"io"
	"net/http"
	"strings"
)

// Client sends requests to one server. Unlike the product's client it never retries, so that the
// caller sees every response.
type Client struct {
	HTTP     *http.Client
	URL      string
	AppID    string
	AppToken string
}

// Send sends a resolved request. After an error, its outcome is unknown.
func (c *Client) Send(ctx context.Context, r Request) (Response, error) {
	status, body, err := c.Exchange(ctx, r)
	if err != nil {
		return Response{}, err
	}

	return ParseResponse(status, body)
}

// Exchange is Send without decoding.
func (c *Client) Exchange(ctx context.Context, r Request) (status int, body []byte, err error) {
	request, err := http.NewRequestWithContext(ctx, r.Method, c.URL+r.Path, strings.NewReader(r.Body))
	if err != nil {
		return 0, nil, err
	}

	request.Header.Set("Content-Type", "application/json")
	if strings.HasSuffix(request.URL.Path, "CSV") {
		request.Header.Set("Content-Type", "text/csv")
	}
	request.Header.Set("X-App-Id", cmp.Or(r.AppID, c.AppID))
	request.Header.Set("X-App-Token", cmp.Or(r.AppToken, c.AppToken))
	if r.CustomerToken != "" {
		request.Header.Set("X-Customer-Token", r.CustomerToken)
		request.Header.Set("X-Scrip-Console", "1")
	}
	if r.Key != "" {
		request.Header.Set("Idempotency-Key", r.Key)
	}

	response, err := c.HTTP.Do(request)
	if err != nil {
		return 0, nil, err
	}

	body, err = io.ReadAll(response.Body)

	return response.StatusCode, body, errors.Join(err, response.Body.Close())
}
