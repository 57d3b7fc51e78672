package domain

import (
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// Codes reserved for an export are never published. An export covers all codes of its campaign that
// were free at the time, so one small document of issue time spans identifies them. The document
// raises the campaign's fence, so every later publication sees it (P7).

var ReservedCodesKind = core.DocumentKind{Kind: catalog.DocumentKept, Name: "file", Op: core.OpReservedCodes, Invalid: wire.KeyInvalidPayload, Fence: catalog.CampaignFence}

type ReservedCodesContent struct {
	Files []ReservedExport `json:"files"`
}

type ReservedExport struct {
	ID      string      `json:"id"`
	Purpose string      `json:"purpose,omitempty"`
	By      uint32      `json:"by,omitempty"`
	At      int64       `json:"at"`
	Issued  shard.Spans `json:"issued"`
	// Codes is the initial count. SingleUse excludes multi-use codes.
	Codes     int64 `json:"codes,omitempty"`
	SingleUse bool  `json:"single_use,omitempty"`
}

// ReservedExports returns a campaign's exports. The document is nil if there never were any.
func (svc *Service) ReservedExports(v catalog.View, m *catalog.Campaign) (*catalog.Document, []ReservedExport) {
	d, _ := v.DocumentByRef(m.Project, ReservedCodesKind.Kind, m.ID)
	if content, ok := svc.reservedCodes.Of(d); ok {
		return d, content.Files
	}
	return d, nil
}

// ReservedSpans returns the issue times of a campaign's reserved codes.
func (svc *Service) ReservedSpans(v catalog.View, m *catalog.Campaign) (all shard.Spans) {
	_, files := svc.ReservedExports(v, m)
	for i := range files {
		all = append(all, files[i].Issued...)
	}
	return all
}
