//go:build e2e

package test

import (
	"net/http"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/wire"
)

// runDemoSale checks the demo's routes against c. The server is stopped during the sale.
func runDemoSale(t *testing.T, c *contract) {
	server := start(t, t.TempDir(), "--demo")
	r := record(server)
	r.contract = c
	s := &surface{T: t, ctx: t.Context(), url: r.proxy.URL, raw: &http.Client{Transport: r.proxy.Client().Transport, Timeout: waitMax}}
	owner := &person{s, map[string]string{}}
	_, token, _ := strings.Cut(server.welcome, "#")
	owner.ask(200, "POST", "/staff/v1/links", wire.StaffLinkUse{Token: token, Email: "owner@shop.example", Name: "Owner", Password: "correct horse battery"}, nil)
	var before, after wire.Demo
	owner.ask(200, "GET", "/v1/demo", nil, &before)
	owner.ask(200, "POST", "/v1/demo/flash-sale", nil, &after)
	if !before.Seeded || before.Running || !after.Running {
		t.Errorf("before the start %+v, after it %+v", before, after)
	}
}
