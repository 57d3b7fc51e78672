package bench

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/url"

	"github.com/scrip-engine/scrip/internal/workload/shopload"
	"github.com/scrip-engine/scrip/wire"
)

// management creates webhooks and sinks, for which package client has no methods.
type management struct {
	target  *Target
	project string
	created []string // paths below the project
}

func (m *management) addWebhook(ctx context.Context, targetURL string) error {
	webhook := wire.WebhookPut{TargetURL: targetURL, Events: []string{wire.EventOrderPaid}, MaxConcurrency: wire.Some[int64](shopload.WebhookConcurrency)}
	_, err := m.create(ctx, "/webhooks", &webhook)

	return err
}

// addSink takes the credentials from the address, and returns the sink's path.
func (m *management) addSink(ctx context.Context, name, address string) (string, error) {
	u, err := url.Parse(address)
	if err != nil {
		return "", errors.New("the address is not a URL") // the parser's error would show the password
	}

	sink := wire.SinkPut{Name: name}
	if u.User != nil {
		sink.User = wire.Some(u.User.Username())
	}
	if secret, hasSecret := u.User.Password(); hasSecret {
		sink.Secret = wire.Some(secret)
	}

	u.User = nil
	sink.Address = u.String()

	return m.create(ctx, "/sinks", &sink)
}

func (m *management) readSink(ctx context.Context, path string) (*wire.Sink, error) {
	response, err := m.call(ctx, http.MethodGet, path, nil)
	if err != nil {
		return nil, err
	}

	sink := new(wire.Sink)

	return sink, json.Unmarshal(response, sink)
}

func (m *management) create(ctx context.Context, collection string, object any) (path string, err error) {
	body, err := json.Marshal(object)
	if err != nil {
		return "", err
	}

	response, err := m.call(ctx, http.MethodPost, collection, body)
	if err != nil {
		return "", err
	}

	var created struct{ ID string }
	if err := json.Unmarshal(response, &created); err != nil {
		return "", err
	}

	path = collection + "/" + created.ID
	m.created = append(m.created, path)

	return path, nil
}

func (m *management) deleteCreated(ctx context.Context) error {
	errs := make([]error, len(m.created))
	for i, path := range m.created {
		_, errs[i] = m.call(ctx, http.MethodDelete, path, nil)
	}

	return errors.Join(errs...)
}

func (m *management) call(ctx context.Context, method, path string, body []byte) ([]byte, error) {
	const responseBytesMax = 1 << 20

	address := "http://" + m.target.Address + "/management/v1/projects/" + m.project + path

	req, err := http.NewRequestWithContext(ctx, method, address, bytes.NewReader(body))
	if err != nil {
		return nil, err
	}

	req.Close = true
	req.Header.Set("Content-Type", "application/json")
	req.Header.Set("X-App-Id", m.target.Key.AppID)
	req.Header.Set("X-App-Token", m.target.Key.AppToken)

	response, err := (&http.Client{Timeout: settleTimeout}).Do(req)
	if err != nil {
		return nil, err
	}

	text, err := io.ReadAll(io.LimitReader(response.Body, responseBytesMax))
	if err = errors.Join(err, response.Body.Close()); err != nil {
		return nil, err
	}

	if response.StatusCode >= http.StatusMultipleChoices {
		return nil, fmt.Errorf("%s %s: %s: %.400s", method, path, response.Status, text)
	}

	return text, nil
}
