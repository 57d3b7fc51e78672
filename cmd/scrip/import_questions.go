package main

import (
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/client"
	"github.com/scrip-engine/scrip/wire"
)

// trial is a dry run of a file with answers.
type trial func(answers string) (*wire.ImportReport, error)

// from has a trial read its file from the start, and leave it there.
func (try trial) from(file io.Seeker) trial {
	return func(answers string) (*wire.ImportReport, error) {
		if _, err := file.Seek(0, io.SeekStart); err != nil {
			return nil, err
		}
		r, err := try(answers)
		_, back := file.Seek(0, io.SeekStart)
		return r, errors.Join(err, back)
	}
}

var errUnanswered = errors.New("a question has no answer; nothing was imported")

// asks reports that somebody sits at the terminal.
func (a *app) asks() bool { return a.answers != nil && !a.json }

// interview asks whoever sits at the terminal until nothing is open. It returns all answers, also those that the project
// remembers: so the same file is the same import when the command is run again. codes is the command whose flags try sends, and gets
// what is typed besides answers; nil for another list.
func (a *app) interview(try trial, answers string, codes *importCmd) (string, error) {
	if !a.asks() {
		return answers, nil
	}
	sound := -1 // how many of the corrections a dry run has taken, once more were typed
	shown, begun := map[string]bool{}, false
	for typed, asked := partsOf(answers), answers != "" || codes != nil && len(codes.Fix)+len(codes.Drop)+len(codes.Skip) > 0; ; typed, asked = nil, true {
		r, err := try(answers)
		if err != nil {
			return "", err
		}
		if sound >= 0 && len(r.Refused) > 0 && len(r.Questions) == 0 && len(codes.Fix) > sound {
			a.say("\n%s. The last correction was discarded. Earlier corrections still apply.", oneLine(strings.Join(r.Refused, ". ")))
			codes.Fix = codes.Fix[:sound]
			continue
		}
		var known []string
		for _, q := range r.Answered {
			known = append(known, q.Answer)
		}
		if len(r.Refused) > 0 && slices.ContainsFunc(typed, func(given string) bool {
			return !slices.ContainsFunc(known, func(one string) bool { return len(given) > 4 && one[:4] == given[:4] })
		}) {
			return answers, nil // the import says what is wrong with them
		}
		if len(r.Questions) == 0 {
			if !asked && !isWorthALook(r) {
				return settledAnswers(r), nil
			}
			if codes != nil {
				sound = len(codes.Fix)
			}
			if again, err := a.agreesTo(r, codes, shown); !again || err != nil {
				return settledAnswers(r), err
			}
			continue
		}
		if !begun {
			a.say("Before anything is imported:")
		}
		begun = true
		for i := range r.Questions {
			if i > 0 && slices.ContainsFunc(r.Questions[i:], hasSums) {
				break // they follow the answers that were just given
			}
			letters, err := a.ask(&r.Questions[i])
			if err != nil {
				return strings.Join(known, "-"), err
			}
			known = append(known, r.Questions[i].ID+letters)
		}
		answers = strings.Join(known, "-")
	}
}

func hasSums(q wire.ImportQuestion) bool { return q.Answers[0].Spendable != nil }

var errNotAgreed = errors.New("nothing was imported")

// isWorthALook reports rows that somebody may want to correct in a list that has brought no question: new ones with a remark or a doubt, or
// rejected ones where the project remembers its answers.
func isWorthALook(r *wire.ImportReport) bool {
	return slices.ContainsFunc(r.Review, func(row wire.ImportRow) bool {
		return (row.Remark+row.Doubt != "" || row.Loses != nil) && row.As != nil
	}) ||
		len(r.Answered) > 0 && slices.ContainsFunc(r.Rejects, func(no wire.ImportReject) bool {
			return no.Reason != wire.ReasonLeftOut && no.Reason != wire.KeyDuplicateFound
		})
}

// agreesTo shows what the answers make of a list, and asks a last time where there is something to read. again says that
// somebody has changed the command instead. shown is what was said of it last.
func (a *app) agreesTo(r *wire.ImportReport, codes *importCmd, shown map[string]bool) (again bool, err error) {
	reasons := slices.Clone(r.Refused)
	for _, no := range r.Rejects {
		reasons = append(reasons, no.Details)
	}
	if again, err = a.askLosses(reasons, r.Losses, codes); again || err != nil || len(r.Refused) > 0 {
		return again, err
	}
	if len(r.Notes)+len(r.Rejects)+len(r.Review) == 0 && codes == nil {
		return false, nil
	}
	a.sayAnew(summaryOf(r), r.Review, shown)
	ways := "yes or no"
	if codes != nil {
		ways = "yes, no, or fix CODE or fix line 7 to correct a row"
	}
	if len(r.Review) > 0 {
		ways = "yes, no, fix for these rows one by one, or fix CODE or fix line 7 for any row"
	}
	for {
		var fixes []string
		switch line, ok := a.prompt(fmt.Sprintf("Import %d of %d rows? (%s): ", r.Rows-r.Rejected, r.Rows, ways)); {
		case !ok, line == "no", line == "n":
			return false, errNotAgreed
		case line == "yes", line == "y":
			return false, nil
		case line == "rows":
			a.sayAnew(summaryOf(r), r.Review, map[string]bool{})
			continue
		case codes != nil && len(r.Review) > 0 && (line == "fix" || line == "f"):
			fixes, err = a.correct(r.Review)
		case codes != nil && strings.HasPrefix(line, "fix "):
			fixes, err = a.correctOne(strings.Join(strings.Fields(line)[1:], " "))
		default:
			continue
		}
		codes.Fix = append(codes.Fix, fixes...)
		forgetRows(shown, fixes)
		return true, err
	}
}

// summaryOf is what somebody should know of a list before it is imported.
func summaryOf(r *wire.ImportReport) []string {
	lines := slices.Clone(r.Notes)
	if at := slices.IndexFunc(r.Columns, func(c wire.ImportColumn) bool { return c.Field == "expiration_date" && c.Form != "" }); at >= 0 {
		lines = append(lines, r.Columns[at].Name+": "+r.Columns[at].Form)
		if strings.HasSuffix(r.Columns[at].Form, " in UTC") {
			lines = append(lines, "If your shop uses another time zone, answer no and set it first in the console settings or with PUT /v1/project")
		}
	}
	for _, no := range r.Rejects {
		if no.Reason == wire.KeyDuplicateFound {
			lines = append(lines, fmt.Sprintf("%d already present, such as %s", no.Count, no.Code))
		} else {
			lines = append(lines, fmt.Sprintf("%d %s, as %s", no.Count, fateOf(no.Reason), exampleOf(&no)))
		}
	}
	return lines
}

// sayResuming prints the command that goes on with what was typed, where somebody has not agreed to an import, or the file is refused.
func (a *app) sayResuming(why error, command, answers string) {
	if !errors.Is(why, errNotAgreed) && !errors.Is(why, errUnanswered) && !(a.asks() && isRefusedFile(why)) || answers == "" && !strings.Contains(command, " --fix ") {
		return
	}
	if command += a.connectionFlags(); answers != "" {
		command += " --answers " + quoted(answers)
	}
	a.say("\nThis command includes your answers and corrections, and prompts only for the rest. Add --dry-run to preview:\n  %s", command)
}

func partsOf(answers string) []string {
	return strings.FieldsFunc(strings.ToLower(answers), func(c rune) bool { return c == '-' })
}

// settledAnswers are those of a report without open questions. What the common one said stands in those about its columns.
func settledAnswers(r *wire.ImportReport) string {
	var all []string
	for _, q := range r.Answered {
		if q.Kind != wire.QuestionCommon {
			all = append(all, q.Answer)
		}
	}
	slices.Sort(all)
	return strings.Join(all, "-")
}

// ask puts one question until it has an answer, and returns its letters in their order.
func (a *app) ask(q *wire.ImportQuestion) (string, error) {
	a.sayQuestion(q)
	prompt := fmt.Sprintf("Answer (%s to %s", q.Answers[0].ID, q.Answers[len(q.Answers)-1].ID)
	if slices.ContainsFunc(q.Answers, func(one wire.ImportChoice) bool { return one.Several }) && len(q.Answers) > 3 {
		prompt += ", or several of those with +"
	}
	if len(q.More) > 0 {
		prompt += ", or more for other meanings"
	}
	for {
		line, ok := a.prompt(prompt + "): ")
		if !ok {
			return "", errUnanswered
		}
		if line == "more" && len(q.More) > 0 {
			for _, one := range q.More {
				a.say("      %s  %s", one.ID, oneLine(one.Text))
			}
			prompt = fmt.Sprintf("Answer (%s to %s", q.Answers[0].ID, q.More[len(q.More)-1].ID)
			continue
		}
		typed := strings.NewReplacer(" ", "", ",", "", "+", "").Replace(line)
		letters, alone := "", false
		for _, one := range slices.Concat(q.Answers, q.More) {
			if strings.Contains(typed, one.ID) {
				letters, alone = letters+one.ID, alone || !one.Several
			}
		}
		if len(letters) == len(typed) && (len(letters) == 1 || len(letters) > 1 && !alone) {
			return letters, nil
		}
		a.say("Choose one of the listed answers.")
	}
}

func (a *app) sayQuestion(q *wire.ImportQuestion) {
	a.say("\n%s  %s", q.ID, oneLine(q.Text))
	var samples []string
	for _, v := range q.Values {
		if q.Kind == wire.QuestionRemarks || q.Rows > 0 {
			a.say("      %s", oneLine(remarkOf(v)))
		} else if v.Value != "" && !slices.Contains([]string{wire.QuestionState, wire.QuestionAmounts, wire.QuestionDates}, q.Kind) {
			samples = append(samples, v.Value)
		}
	}
	if more := q.Rows - int64(len(q.Values)); more > 0 && q.Kind != wire.QuestionTwice {
		a.say("      and %d more", more)
	}
	if samples != nil {
		a.say("      such as %s", oneLine(strings.Join(samples, ", ")))
	}
	for i, one := range q.Answers {
		mark, text := " ", one.Text
		if one.Several && len(q.Answers) > 3 {
			mark = "+"
		}
		if one.Samples != nil {
			text += " (" + strings.Join(one.Samples, ", ") + ")"
		}
		switch sums := strings.Join(one.Spendable, " or "); {
		case sums == "" || one.Money != "" || i > 0 && len(q.Answers) > 3 && slices.Equal(one.Spendable, q.Answers[0].Spendable):
		case q.Supposes != "":
			text += ". If the first card has " + q.Supposes + ", cards can pay " + sums
		default:
			text += ". With the answers so far, cards can pay " + sums
		}
		a.say("    %s %s  %s", mark, one.ID, oneLine(text))
	}
}

// remarkOf is a remark with the row that has it.
func remarkOf(v wire.ImportValue) string {
	row := strings.TrimSpace(fmt.Sprintf("line %d  %s", v.Line, v.Code))
	if v.Rows > 1 {
		row += fmt.Sprintf(" and %d more", v.Rows-1)
	}
	return strings.TrimSuffix(row+": "+v.Value, ": ")
}

// sayQuestions prints what is open, and the commands that answer it. The last one gets the answers behind those that were given.
func (a *app) sayQuestions(open []wire.ImportQuestion, given string, commands ...string) {
	if len(open) == 0 || a.json {
		return
	}
	answers := partsOf(given)
	for i := range open {
		q := &open[i]
		a.sayQuestion(q)
		var more []string
		for _, one := range q.More {
			more = append(more, one.ID+" "+one.Means)
		}
		if more != nil {
			a.say("      or another documented column: %s", oneLine(strings.Join(more, ", ")))
		}
		answers = append(slices.DeleteFunc(answers, func(part string) bool { return strings.HasPrefix(part, q.ID) }), q.ID+"?")
	}
	a.say("\nReplace each ? with the letter of your answer:")
	for i, command := range commands {
		if command += a.connectionFlags(); i == len(commands)-1 {
			command += " --answers " + quoted(strings.Join(answers, "-"))
		}
		a.say("  %s", command)
	}
	if slices.ContainsFunc(open, func(q wire.ImportQuestion) bool { return q.Kind == wire.QuestionRemarks }) {
		a.say("With the answers, --dry-run previews each row that has a note and shows how to correct it with --fix.")
	}
}

// connectionFlags are those of the command line that say which server is meant. A token is among them as a file alone.
func (a *app) connectionFlags() (text string) {
	if a.parsed == nil {
		return ""
	}
	for _, flag := range a.parsed.Flags() {
		if !slices.Contains([]string{"config", "data", "server", "app-id", "app-token"}, flag.Name) || !onCommandLine(a.parsed, flag.Name) {
			continue
		}
		if value := flag.Target.String(); flag.Name != "app-token" || strings.HasPrefix(value, "@") {
			text += " --" + flag.Name + "=" + quoted(value)
		}
	}
	return text
}

// isRefusedFile reports an import that was refused for what its file says: at once, or by a job that made nothing.
func isRefusedFile(err error) bool {
	var answer *wire.Error
	var failed *client.JobFailedError
	if errors.As(err, &failed) {
		return failed.Action.Result != nil && strings.HasPrefix(failed.Action.Result.Message, wire.KeyInvalidPayload)
	}
	return errors.As(err, &answer) && answer.Key == wire.KeyInvalidPayload
}

// asksOfColumns reports questions that --amounts and --dates do not answer.
func asksOfColumns(open []wire.ImportQuestion) bool {
	return slices.ContainsFunc(open, func(q wire.ImportQuestion) bool {
		return q.Kind != wire.QuestionAmounts && q.Kind != wire.QuestionDates
	})
}

// answersIn are those that a report has taken of its request.
func answersIn(r *wire.ImportReport) string {
	var all []string
	for _, q := range r.Answered {
		if !q.Remembered {
			all = append(all, q.Answer)
		}
	}
	return strings.Join(all, "-")
}
