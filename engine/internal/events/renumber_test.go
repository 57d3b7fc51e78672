package events

import (
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/catalog"
)

type upperCursors struct{ core.Sequences }

func (upperCursors) EventCursor(old string) string { return strings.ToUpper(old) }

func TestRenumberConvertsEveryPosition(t *testing.T) {
	t.Parallel()

	for kind, body := range map[catalog.DocumentKind]string{
		catalog.DocumentWebhook:      `{"from":"old"}`,
		catalog.DocumentWebhookState: `{"from":"old","cursor":"old"}`,
		catalog.DocumentSink:         `{"from":"old","replay":{"from":"old"}}`,
		catalog.DocumentSinkState:    `{"read":"old","back":"old"}`,
	} {
		got, err := Renumber(&catalog.Document{Kind: kind, Body: []byte(body)}, upperCursors{})
		if err != nil || strings.Count(string(got), `"OLD"`) != strings.Count(body, `"old"`) {
			t.Errorf("%s became %s: %v", body, got, err)
		}
	}
}
