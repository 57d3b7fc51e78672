package cli

import (
	"errors"
	"fmt"
	"io"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"github.com/scrip-engine/scrip/client"
	"github.com/scrip-engine/scrip/wire"
)

func (c *importCmd) hints() wire.ImportHints {
	return wire.ImportHints{From: c.From, Amounts: c.Amounts, Dates: c.Dates, Drop: c.Drop, Skip: c.Skip, Answers: c.Answers, Fix: c.Fix, Map: c.Map,
		KeepFreeShipping: c.KeepFreeShipping, KeepSaleExclusion: c.KeepSaleExclusion}
}

func (c *importCmd) dryRunner(a *app, cl *client.Client, create *wire.CampaignCreate, file io.ReadSeeker) dryRunFunc {
	return dryRunFunc(func() (*wire.ImportReport, error) {
		hints := c.hints()
		if create == nil {
			return cl.TryImport(a.ctx, c.Campaign, file, hints)
		}
		plain := *create
		plain.VouchersCount = wire.Opt[int64]{}
		return cl.TryImportInto(a.ctx, &plain, file, hints)
	}).from(file)
}

func (c *importCmd) showDryRun(a *app, try dryRunFunc) error {
	r, err := try()
	if err != nil {
		return err
	}
	if err = showDryRunReport(a, r, func(t *table) { showSums(t, r) }); err == nil || errors.Is(err, errRejectedFile) {
		if len(r.Refused) == 0 {
			a.printReview(r.Review)
		}
		c.printResolution(a, r)
	}
	return err
}

// printResolution prints commands that resolve the report's open issues.
func (c *importCmd) printResolution(a *app, r *wire.ImportReport) {
	if !a.printUnresolved(r, c.command(), &c.mappingFlags) {
		c.printCommands(a, strings.Join(r.Refused, " "))
	}
}

// showDryRunReport prints a dry-run report, calling sums unless the file is rejected.
func showDryRunReport(a *app, r *wire.ImportReport, sums func(*table)) error {
	err := a.show(r, func(t *table) {
		showMapping(t, r)
		if unresolved(r) != nil && len(r.Refused) > 0 && r.MappingErrors == nil {
			return // the open rows explain the rejection
		}
		for _, note := range r.Notes {
			t.row(note)
		}
		t.field("Rows", r.Rows)
		if len(r.Refused) == 0 {
			sums(t)
		}
		for _, no := range r.Refused {
			t.row("Refused", no)
		}
	})
	if err != nil || len(r.Refused) == 0 {
		return err
	}
	return errRejectedFile
}

// errRejectedFile is returned after the rejection reasons have been printed.
var errRejectedFile = errors.New("the file would be rejected")

func showSums(t *table, r *wire.ImportReport) {
	t.field("Codes", r.Codes)
	t.field("Rejected", r.Rejected)
	if r.Inactive > 0 {
		t.field("Disabled", r.Inactive)
	}
	for _, m := range r.Money {
		t.row(strings.ReplaceAll(m.Of, "_", " "), fmt.Sprintf("%d, from %s to %s", m.Count, m.Smallest, m.Largest), sumOf(m.Sum))
	}
	if r.Points > 0 {
		t.field("Points", r.Points)
	}
	uses := strconv.FormatInt(r.UsesLeft, 10)
	if r.Unlimited > 0 {
		uses += fmt.Sprintf(", and %d codes without a limit", r.Unlimited)
	}
	t.field("Uses left", uses)
	for i := range r.Campaigns {
		t.field("Campaign", formatImportCampaign(&r.Campaigns[i]))
	}
	showRejects(t, r)
}

func showRejects(t *table, r *wire.ImportReport) {
	for _, no := range r.Rejects {
		t.row(fmt.Sprintf("%d %s", no.Count, rejectLabel(no.Reason)), exampleOf(&no))
	}
}

// exampleOf formats a reject with its line number, or its row number if that is unknown.
func exampleOf(no *wire.ImportReject) string {
	if linePrefix.MatchString(no.Details) {
		return strings.TrimPrefix(no.Code+", "+no.Details, ", ")
	}
	if no.Line > 0 {
		return strings.TrimPrefix(fmt.Sprintf("%s, line %d: %s", no.Code, no.Line, no.Details), ", ")
	}
	return fmt.Sprintf("row %d, %s: %s", no.Row, no.Code, no.Details)
}

func formatImportCampaign(m *wire.ImportCampaign) string {
	text := fmt.Sprintf("%s, %d codes", m.Name, m.Codes)
	if m.Create == nil {
		return text
	}
	rest := *m.Create
	rest.Name = ""
	encoded, err := wire.Compact(&rest)
	if err != nil {
		return text
	}
	return text + ", new: " + strings.Replace(encoded, `"name":"",`, "", 1)
}

func sumOf(sum string) string {
	if sum == "" {
		return ""
	}
	return "together " + sum
}

// advise suggests commands that resolve a rejection. It repeats the dry run, since a job truncates
// its reasons.
func (c *importCmd) advise(a *app, try dryRunFunc, rejection error) {
	if a.json || !isRejectedFile(rejection) {
		return
	}
	if r, err := try(); err == nil {
		c.printResolution(a, r)
	} else { // the rejection is reported regardless
		c.printCommands(a, rejection.Error())
	}
}

var (
	choices = regexp.MustCompile(`--(?:amounts|dates) [a-z]+`)
	losses  = regexp.MustCompile(`--drop ('(?:[^']|'\\'')*'|"(?:[^"\\]|\\.)*")`)
)

// printCommands prints the command with the flags suggested in text, once per combination.
func (c *importCmd) printCommands(a *app, text string) {
	options := []string{""}
	for _, flag := range [...]string{"--amounts", "--dates"} {
		var more []string
		for _, choice := range choices.FindAllString(text, -1) {
			for _, option := range options {
				if with := option + " " + choice; strings.HasPrefix(choice, flag) && !slices.Contains(more, with) {
					more = append(more, with)
				}
			}
		}
		if more != nil {
			options = more
		}
	}
	drop := ""
	for _, found := range losses.FindAllStringSubmatch(text, -1) {
		drop += " --drop " + quoted(unquoted(found[1]))
	}
	if options[0]+drop == "" {
		return
	}
	intro := "To resolve this, run "
	if strings.Contains(text, "rename the column") {
		intro = "To resolve the rest, rename the columns and run "
	}
	if len(options) == 1 {
		a.notef("%sthis:", intro)
	} else {
		a.notef("%sone of these:", intro)
	}
	for _, option := range options {
		a.notef("  %s%s%s", c.command(), option, drop)
	}
}

func unquoted(word string) string {
	if text, err := strconv.Unquote(word); err == nil && word[0] == '"' {
		return text
	}
	return strings.ReplaceAll(word[1:len(word)-1], `'\''`, "'")
}

// command returns the equivalent command line.
func (c *importCmd) command() string { return "scrip import " + quoted(c.File) + c.flagArgs() }

func (c *importCmd) flagArgs() (text string) {
	if c.DryRun {
		text = " --dry-run"
	}
	for _, flag := range [...][2]string{{"campaign", c.Campaign}, {"create", c.Create}, {"from", c.From}, {"amounts", c.Amounts}, {"dates", c.Dates}, {"rejects", c.Rejects}} {
		if flag[1] != "" {
			text += " --" + flag[0] + " " + quoted(flag[1])
		}
	}
	for _, name := range c.Drop {
		text += " --drop " + quoted(name)
	}
	for _, name := range c.Skip {
		text += " --skip " + quoted(name)
	}
	if c.KeepSaleExclusion {
		text += " --keep-sale-exclusion"
	}
	if c.KeepFreeShipping {
		text += " --keep-free-shipping"
	}
	for _, fix := range c.Fix {
		text += " --fix " + quoted(fix)
	}
	return text + c.flags()
}

// quoted shell-quotes word if needed.
func quoted(word string) string {
	plain := func(r rune) bool {
		return unicode.IsLetter(r) || unicode.IsDigit(r) || strings.ContainsRune("-_./:,@%+=", r)
	}
	if word == "" || strings.ContainsFunc(word, func(r rune) bool { return !plain(r) }) {
		return "'" + strings.ReplaceAll(printable(word), "'", `'\''`) + "'"
	}
	return printable(word)
}
