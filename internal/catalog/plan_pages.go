package catalog

import (
	"bytes"
	"compress/gzip"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"reflect"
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
	var stored bytes.Buffer

	compressor := gzip.NewWriter(&stored)
	size, err := encodePart(compressor, value)

	if err := errors.Join(err, compressor.Close()); err != nil {
		return nil, err
	}

	if size > planJSONBytesMax || stored.Len() > planStoredBytesMax {
		return nil, ErrPlanTooLarge
	}

	var pages []DocumentEntry
	for data := range slices.Chunk(stored.Bytes(), planPageBytes) {
		pages = append(pages, DocumentEntry{Kind: DocumentPlanPage, Body: mustMarshal(planPage{part, data})})
	}

	return pages, nil
}

// encodePart writes the JSON of a part, and returns its size. It encodes a list element by element, since
// the text of a price list would take several buffers of 10 MB and more.
func encodePart(w io.Writer, value any) (size int, err error) {
	write := func(before string, v any, after string) error {
		text, err := marshal(v)
		if err != nil {
			return err
		}

		n, err := fmt.Fprintf(w, "%s%s%s", before, text, after)
		size += n

		return err
	}

	list := reflect.ValueOf(value)
	if !isList(list) || list.Len() == 0 {
		err = write("", value, "")

		return size, err
	}

	for i, before, after := 0, "[", ""; i < list.Len() && err == nil; i, before = i+1, "," {
		if i == list.Len()-1 {
			after = "]"
		}

		err = write(before, list.Index(i).Addr().Interface(), after)
	}

	return size, err
}

// isList reports whether a value is a slice of structs without an encoding of its own.
func isList(v reflect.Value) bool {
	return v.Kind() == reflect.Slice && v.Type().Name() == "" && v.Type().Elem().Kind() == reflect.Struct
}

// decodePart is unmarshal for the output of encodePart.
func decodePart(r io.Reader, value any) error {
	dec := json.NewDecoder(r)
	dec.DisallowUnknownFields()

	var err error
	if list := reflect.ValueOf(value).Elem(); isList(list) {
		err = decodeList(dec, list)
	} else {
		err = dec.Decode(value)
	}

	switch {
	case errors.Is(err, io.EOF): // which callers take for an absent part
		return io.ErrUnexpectedEOF
	case err != nil:
		return err
	}

	// Reading to the end also verifies the checksum.
	if _, err := dec.Token(); !errors.Is(err, io.EOF) {
		return errors.Join(errors.New("bytes after the value"), err)
	}

	return nil
}

func decodeList(dec *json.Decoder, list reflect.Value) error {
	list.SetZero()

	first, err := dec.Token()
	if isNull := first == nil; err != nil || isNull {
		return err
	}

	if first != json.Delim('[') {
		return errors.New("the value is no list")
	}

	list.Set(reflect.MakeSlice(list.Type(), 0, 0))

	for i := 0; dec.More(); i++ {
		list.Grow(1)
		list.SetLen(i + 1)

		if err := dec.Decode(list.Index(i).Addr().Interface()); err != nil {
			return err
		}
	}

	_, err = dec.Token()

	return err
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

	if err := decodePart(io.LimitReader(decompressor, planJSONBytesMax), value); err != nil {
		return fmt.Errorf("%s of plan %s: %w", part, plan.ID, err)
	}

	return nil
}

// KeptRows returns the PlanKept of a plan.
func (v View) KeptRows(plan *Document) (kept []uint32, err error) {
	err = v.ReadPlan(plan, PlanKept, &kept)
	if isAbsent := errors.Is(err, io.EOF); isAbsent {
		return nil, nil
	}

	return kept, err
}
