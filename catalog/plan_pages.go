package catalog

import (
	"bytes"
	"compress/gzip"
	"errors"
	"fmt"
	"io"
	"slices"
)

// PlanPart names a JSON value that is stored, compressed, in the pages of a plan or of an
// approval request.
type PlanPart string

// Other parts than these are opaque here.
const (
	// PlanChanges is the list of PromotionChange.
	PlanChanges PlanPart = "changes"
	// PlanKept is optional, from format 8. It has the campaign ordinals of the earlier rows that a price list repeats.
	// Applying the list restores those that were withdrawn while it waited.
	PlanKept PlanPart = "kept"
)

const (
	// planPageBytes fits a document as base64.
	planPageBytes = 11 << 10
	// The size limits of a part, as JSON and as stored.
	planJSONBytesMax   = 32 << 20
	planStoredBytesMax = 2 << 20
)

// ErrPlanTooLarge means that a part of a plan exceeds its size limit.
var ErrPlanTooLarge = errors.New("catalog: the plan is too large")

type planPage struct {
	Part PlanPart `json:"part"`
	Data []byte   `json:"data"`
}

// PlanPages encodes a part. The caller sets the parent of the pages, and stores them in order.
func PlanPages(part PlanPart, value any) ([]DocumentEntry, error) {
	text, err := marshal(value)
	if err != nil {
		return nil, err
	}

	var stored bytes.Buffer

	compressor := gzip.NewWriter(&stored)
	_, err = compressor.Write(text)

	if err := errors.Join(err, compressor.Close()); err != nil {
		return nil, err
	}

	if len(text) > planJSONBytesMax || stored.Len() > planStoredBytesMax {
		return nil, ErrPlanTooLarge
	}

	var pages []DocumentEntry
	for data := range slices.Chunk(stored.Bytes(), planPageBytes) {
		pages = append(pages, DocumentEntry{Kind: DocumentPlanPage, Body: mustMarshal(planPage{part, data})})
	}

	return pages, nil
}

// ReadPlan decodes a part into value. Its checksum detects a missing or repeated page.
func (v View) ReadPlan(plan *Document, part PlanPart, value any) error {
	var stored bytes.Buffer

	for _, d := range v.DocumentsOfParent(plan.Ordinal) {
		var page planPage
		if err := unmarshal(d.Body, &page); err != nil {
			return fmt.Errorf("page %s: %w", d.ID, err)
		}

		if page.Part == part {
			stored.Write(page.Data)
		}
	}

	decompressor, err := gzip.NewReader(&stored)
	if err != nil {
		return fmt.Errorf("%s of plan %s: %w", part, plan.ID, err)
	}

	text, err := io.ReadAll(io.LimitReader(decompressor, planJSONBytesMax))
	if err != nil {
		return fmt.Errorf("%s of plan %s: %w", part, plan.ID, err)
	}

	return unmarshal(text, value)
}

// KeptRows returns the PlanKept of a plan.
func (v View) KeptRows(plan *Document) (kept []uint32, err error) {
	err = v.ReadPlan(plan, PlanKept, &kept)
	if isAbsent := errors.Is(err, io.EOF); isAbsent {
		return nil, nil
	}

	return kept, err
}
