package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"path/filepath"
	"strings"
	"sync/atomic"
	"time"

	"github.com/scrip-engine/scrip/client"
	"github.com/scrip-engine/scrip/internal/workload/shopload"
	"github.com/scrip-engine/scrip/wire"
)

// productionSystem runs a binary with continuous backup, and with a webhook for paid orders. Its
// workload must have a production retailer.
func productionSystem(binary string, flags ...string) system {
	return system{systemScrip, func(ctx context.Context, t *target, w *workload, dir string) error {
		own := []string{"--backup-to", filepath.Join(dir, "backup"), "--webhook-networks", "127.0.0.0/8"}
		if err := scripSystem(systemScrip, binary, append(own, flags...)...).start(ctx, t, w, dir); err != nil {
			return err
		}

		t.receiver = new(webhookReceiver)
		server := httptest.NewServer(t.receiver)
		t.closers = append(t.closers, func() error {
			server.Close()
			return nil
		})

		return t.nodes[0].addWebhook(ctx, server.URL)
	}}
}

// webhookReceiver is an endpoint that takes shopload.WebhookLatency for each event.
type webhookReceiver struct{ events atomic.Int64 }

// ServeHTTP counts an event once it is processed.
func (r *webhookReceiver) ServeHTTP(_ http.ResponseWriter, req *http.Request) {
	select {
	case <-time.After(shopload.WebhookLatency):
		r.events.Add(1)
	case <-req.Context().Done():
	}
}

// webhookEvents returns the number of events so far, which is 0 without a webhook.
func (t *target) webhookEvents() int64 {
	if t.receiver == nil {
		return 0
	}

	return t.receiver.events.Load()
}

func (s *scrip) addWebhook(ctx context.Context, targetURL string) error {
	api, err := client.New(client.Config{URL: s.url, AppID: appID, AppToken: appToken})
	if err != nil {
		return err
	}
	defer api.Close()

	project, err := api.Project(ctx)
	if err != nil {
		return err
	}

	body := fmt.Sprintf(`{"target_url":%q,"events":[%q],"max_concurrency":%d}`, targetURL, wire.EventOrderPaid, shopload.WebhookConcurrency)

	request, err := http.NewRequestWithContext(ctx, http.MethodPost, s.url+"/management/v1/projects/"+project.ID+"/webhooks", strings.NewReader(body))
	if err != nil {
		return err
	}
	request.Header = http.Header{"X-App-Id": {appID}, "X-App-Token": {appToken}, "Content-Type": {"application/json"}}
	request.Close = true

	response, err := http.DefaultClient.Do(request)
	if err != nil {
		return err
	}

	text, err := io.ReadAll(response.Body)
	if response.StatusCode != http.StatusOK {
		err = fmt.Errorf("create a webhook: status %d: %s", response.StatusCode, text)
	}

	return errors.Join(err, response.Body.Close())
}
