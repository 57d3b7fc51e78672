package jobs

import (
	"bytes"
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/wire"
)

// Formats of an imported file.
const (
	FormatCSV  = "csv"
	FormatJSON = "json"
)

// GenerateParams is the JSON in catalog.NewJob.Params for wire.AsyncGenerate. It is persisted, so
// fields may only be added.
type GenerateParams struct {
	// Count is the number of codes, equal to NewJob.Total.
	Count int64 `json:"count"`
	// CodeConfig already includes campaign defaults.
	CodeConfig CodeConfig `json:"code_config"`
	// Voucher holds the codes' terms. Its CodeConfig is ignored.
	Voucher wire.GenerateRequest `json:"voucher,omitzero"`
}

// CodeConfig is the stored form of coupon.CodeConfig and is convertible to it.
type CodeConfig struct {
	Length  int    `json:"length,omitempty"`
	Charset string `json:"charset,omitempty"`
	Prefix  string `json:"prefix,omitempty"`
	Postfix string `json:"postfix,omitempty"`
	Pattern string `json:"pattern,omitempty"`

	CheckCharacter bool `json:"check_character,omitempty"`
}

// ImportParams holds the parameters of a file-based job.
type ImportParams struct {
	Format string `json:"format"` // FormatCSV or FormatJSON
	// Rows and Reading come from analysis. Jobs of earlier versions lack both and use the legacy
	// parser.
	Rows    int64               `json:"rows,omitempty"`
	Reading *wire.ImportReading `json:"reading,omitempty"`
	// Variants completes each variant in a product file from its product. It requires catalog.Format6.
	Variants bool `json:"variants,omitempty"`
	// Named sends codes to their row's campaign. Into names one campaign for all codes.
	Named bool   `json:"named,omitempty"`
	Into  string `json:"into,omitempty"`
	// Withdraws lists the ordinals of campaigns to delete when undoing an import.
	Withdraws []uint32 `json:"withdraws,omitempty"`
	// Undoes is the job whose codes are withdrawn, then deleted. It requires journal.KindWithdraw.
	Undoes *Maker `json:"undoes,omitempty"`
	// Listed withdraws the file's codes, including used ones, before deletion. It also requires
	// journal.KindWithdraw.
	Listed bool `json:"listed,omitempty"`
	// There lists invalid rows whose codes already exist, such as from a corrected earlier import.
	There []int64 `json:"there,omitempty"`
	// Refused is the reason the whole file was rejected.
	Refused string `json:"refused,omitempty"`
	// Questions are the unanswered import questions.
	Questions []wire.ImportQuestion `json:"questions,omitempty"`
	// File is a summary for display. Corrected holds digests of corrected rows, so later imports do
	// not report them as differing. The job uses neither.
	File      *wire.ImportedFile `json:"file,omitempty"`
	Corrected []uint32           `json:"corrected,omitempty"`
}

// Maker identifies a job that created codes and where to find them.
type Maker struct {
	Job      uint32 `json:"job"`
	Campaign uint32 `json:"campaign,omitempty"` // 0 for several or none
	Named    bool   `json:"named,omitempty"`    // the file named the campaigns
	From     int64  `json:"from"`               // unix milliseconds, as Until
	Until    int64  `json:"until"`
}

// Encode returns the value for NewJob.Params.
func (p *GenerateParams) Encode() (json.RawMessage, error) { return encodeParams(p) }

// Encode returns the value for NewJob.Params.
func (p *ImportParams) Encode() (json.RawMessage, error) { return encodeParams(p) }

// Refuse marks the job to fail, truncating the reason to fit its result.
func (p *ImportParams) Refuse(reason string) { p.Refused = truncate(reason, catalog.RefBytesMax) }

// Ask stores as many leading questions as fit.
func (p *ImportParams) Ask(open []wire.ImportQuestion) {
	for p.Questions = open; len(p.Questions) > 0; p.Questions = p.Questions[:len(p.Questions)-1] {
		if _, err := p.Encode(); err == nil {
			return
		}
	}
}

// Fit trims File to the size limit, dropping trailing differences first, then loss rows.
func (p *ImportParams) Fit() {
	if p.File != nil && p.File.Differing != nil {
		differing := *p.File.Differing
		p.File.Differing = &differing
	}
	for _, err := p.Encode(); err != nil && p.File != nil; _, err = p.Encode() {
		if d := p.File.Differing; d != nil && len(d.First) > 0 {
			d.First = d.First[:len(d.First)-1]
		} else if !halveRows(p.File.Losses) {
			p.File, p.Corrected = nil, nil
		}
	}
}

// KeptOf returns a job's ImportParams.File and Corrected.
func KeptOf(job *catalog.Job) (file *wire.ImportedFile, corrected []uint32) {
	var p struct {
		File      *wire.ImportedFile
		Corrected []uint32
	}
	if !bytes.Contains(job.Params, []byte(`"file":{`)) || json.Unmarshal(job.Params, &p) != nil {
		return nil, nil // the job reports invalid parameters
	}
	return p.File, p.Corrected
}

// QuestionsOf returns a job's open questions.
func QuestionsOf(job *catalog.Job) []wire.ImportQuestion {
	var p struct{ Questions []wire.ImportQuestion }
	if !bytes.Contains(job.Params, []byte(`"questions":[`)) || json.Unmarshal(job.Params, &p) != nil {
		return nil // the job reports invalid parameters
	}
	return p.Questions
}

// Meant returns header with mapped columns renamed to Scrip's fields.
func (p *ImportParams) Meant(header []string) []string {
	if p.Reading == nil {
		return header
	}
	mapped := slices.Clone(header)
	for _, m := range p.Reading.Meanings {
		if at := slices.IndexFunc(header, func(name string) bool { return strings.TrimSpace(name) == m.Column }); at >= 0 {
			mapped[at] = m.Means
		}
	}
	return mapped
}

func encodeParams(p any) (json.RawMessage, error) {
	b, err := json.Marshal(p)
	if err == nil && len(b) > catalog.RawBytesMax {
		err = fmt.Errorf("job parameters of %d bytes are above %d", len(b), catalog.RawBytesMax)
	}
	return b, err
}

// decodeParams rejects unknown fields, since ignoring a newer version's parameters would create the
// wrong codes.
func decodeParams(raw json.RawMessage, into any) error {
	d := json.NewDecoder(bytes.NewReader(raw))
	d.DisallowUnknownFields()
	if err := d.Decode(into); err != nil {
		return failf(wire.KeyInternalError, "the job's parameters cannot be read: %v", err)
	}
	return nil
}

// Row returns the terms shared by all generated codes.
func (p *GenerateParams) Row() *wire.VoucherImport {
	v := &p.Voucher
	return &wire.VoucherImport{
		Category: v.Category, Gift: v.Gift, LoyaltyCard: v.LoyaltyCard, Redemption: v.Redemption, StartDate: v.StartDate,
		ExpirationDate: v.ExpirationDate, Active: v.Active, AdditionalInfo: v.AdditionalInfo,
		Metadata: v.Metadata, HolderID: v.HolderID, HolderOnly: v.HolderOnly,
	}
}

func rulesOf(p *catalog.Project) coupon.CodeRules {
	return coupon.CodeRules{Version: p.CodeVersion, Fold: !p.CaseSensitive}
}
