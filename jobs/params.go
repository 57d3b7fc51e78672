package jobs

import (
	"bytes"
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/wire"
)

// Formats of an imported file.
const (
	FormatCSV  = "csv"
	FormatJSON = "json"
)

// GenerateParams are the parameters of a job of kind wire.AsyncGenerate, as JSON
// in catalog.NewJob.Params. The file format is for ever: fields are only added.
type GenerateParams struct {
	// Count is how many codes to make; NewJob.Total says the same.
	Count int64 `json:"count"`
	// CodeConfig is complete: what the request left open was taken from the
	// campaign.
	CodeConfig CodeConfig `json:"code_config"`
	// Voucher is what the request says of the codes; its CodeConfig is not used.
	Voucher wire.GenerateRequest `json:"voucher,omitzero"`
}

// CodeConfig is coupon.CodeConfig as the catalog keeps it. The two convert into
// each other.
type CodeConfig struct {
	Length  int    `json:"length,omitempty"`
	Charset string `json:"charset,omitempty"`
	Prefix  string `json:"prefix,omitempty"`
	Postfix string `json:"postfix,omitempty"`
	Pattern string `json:"pattern,omitempty"`

	CheckCharacter bool `json:"check_character,omitempty"`
}

// ImportParams are the parameters of a job of kind wire.AsyncCampaignImport or
// wire.AsyncVoucherImport.
type ImportParams struct {
	Format string `json:"format"` // FormatCSV or FormatJSON
	// Rows is how many the file has, and Reading how it is read, both found out before the job began.
	// Jobs that an earlier version began have neither, and read each row as that one did.
	Rows    int64               `json:"rows,omitempty"`
	Reading *wire.ImportReading `json:"reading,omitempty"`
	// Named says that the codes go to the campaigns that their rows name. With Into all go to the one
	// of that name.
	Named bool   `json:"named,omitempty"`
	Into  string `json:"into,omitempty"`
	// Withdraws are the campaigns that an undone import had made, by ordinal. They go with its codes.
	Withdraws []uint32 `json:"withdraws,omitempty"`
	// Undoes is what made the codes that this job deletes. It is there where they are out of use until then, which needs
	// shard.KindWithdraw.
	Undoes *Maker `json:"undoes,omitempty"`
	// Listed says that the codes of the rows are out of use until this job deletes them, also those that were used. It needs
	// the same.
	Listed bool `json:"listed,omitempty"`
	// There are the rows that cannot become codes, and whose codes were there before: somebody has corrected them with an earlier list.
	There []int64 `json:"there,omitempty"`
	// Refused is why nothing of the file may be imported.
	Refused string `json:"refused,omitempty"`
	// Questions are those about the file that nobody had answered.
	Questions []wire.ImportQuestion `json:"questions,omitempty"`
	// File is what people are told of it. Corrected are the digests of the rows that had corrections: in a later list such a row
	// differs from its code on purpose. The job itself reads neither.
	File      *wire.ImportedFile `json:"file,omitempty"`
	Corrected []uint32           `json:"corrected,omitempty"`
}

// Maker is a job that made codes, and where to look for them.
type Maker struct {
	Job      uint32 `json:"job"`
	Campaign uint32 `json:"campaign,omitempty"` // of all codes; 0 for those of several, or of none
	Named    bool   `json:"named,omitempty"`    // the codes are in campaigns that the file named
	From     int64  `json:"from"`               // unix milliseconds, as Until
	Until    int64  `json:"until"`
}

// Encode returns what NewJob.Params takes.
func (p *GenerateParams) Encode() (json.RawMessage, error) { return encodeParams(p) }

// Encode returns what NewJob.Params takes.
func (p *ImportParams) Encode() (json.RawMessage, error) { return encodeParams(p) }

// Refuse has the job fail for a reason, of which it keeps what a job's result tells.
func (p *ImportParams) Refuse(why string) { p.Refused = cutText(why, catalog.RefBytesMax) }

// Ask has the job keep open questions, as many of the first ones as it has room for.
func (p *ImportParams) Ask(open []wire.ImportQuestion) {
	for p.Questions = open; len(p.Questions) > 0; p.Questions = p.Questions[:len(p.Questions)-1] {
		if _, err := p.Encode(); err == nil {
			return
		}
	}
}

// Fit has the job keep as much for people as it has room for. Differences go first, from the last one, then the rows of losses.
func (p *ImportParams) Fit() {
	if p.File != nil && p.File.Differing != nil {
		kept := *p.File.Differing
		p.File.Differing = &kept
	}
	for _, err := p.Encode(); err != nil && p.File != nil; _, err = p.Encode() {
		if d := p.File.Differing; d != nil && len(d.First) > 0 {
			d.First = d.First[:len(d.First)-1]
		} else if !halveRows(p.File.Losses) {
			p.File, p.Corrected = nil, nil
		}
	}
}

// KeptOf returns ImportParams.File and Corrected of a job.
func KeptOf(job *catalog.Job) (file *wire.ImportedFile, corrected []uint32) {
	var p struct {
		File      *wire.ImportedFile
		Corrected []uint32
	}
	if !bytes.Contains(job.Params, []byte(`"file":{`)) || json.Unmarshal(job.Params, &p) != nil {
		return nil, nil // the job itself says what is wrong with its parameters
	}
	return p.File, p.Corrected
}

// QuestionsOf returns what a job keeps of open questions.
func QuestionsOf(job *catalog.Job) []wire.ImportQuestion {
	var p struct{ Questions []wire.ImportQuestion }
	if !bytes.Contains(job.Params, []byte(`"questions":[`)) || json.Unmarshal(job.Params, &p) != nil {
		return nil // the job itself says what is wrong with its parameters
	}
	return p.Questions
}

// Meant is the header of a job by rows, with the names of Scrip where somebody has said what a column is.
func (p *ImportParams) Meant(header []string) []string {
	if p.Reading == nil {
		return header
	}
	meant := slices.Clone(header)
	for _, m := range p.Reading.Meanings {
		if at := slices.IndexFunc(header, func(name string) bool { return strings.TrimSpace(name) == m.Column }); at >= 0 {
			meant[at] = m.Means
		}
	}
	return meant
}

func encodeParams(p any) (json.RawMessage, error) {
	b, err := json.Marshal(p)
	if err == nil && len(b) > catalog.RawBytesMax {
		err = fmt.Errorf("job parameters of %d bytes are above %d", len(b), catalog.RawBytesMax)
	}
	return b, err
}

// decodeParams refuses fields that it does not know: a later version put them
// there, and to leave them out would make other codes than were asked for.
func decodeParams(raw json.RawMessage, into any) error {
	d := json.NewDecoder(bytes.NewReader(raw))
	d.DisallowUnknownFields()
	if err := d.Decode(into); err != nil {
		return failf(wire.KeyInternalError, "the job's parameters cannot be read: %v", err)
	}
	return nil
}

// Row is what all codes of the job say of themselves.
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
