package cli

import (
	"errors"
	"fmt"
	"regexp"
	"strings"

	"github.com/alecthomas/kong"
)

// Patterns for kong errors that mention Go types or parser tokens.

var (
	noNumber     = regexp.MustCompile(`^(.*)expected a valid \d+ bit u?int but got "(.*)"$`)
	unknownFlag  = regexp.MustCompile(`^unknown flag --([\w-]+)`)
	noValue      = regexp.MustCompile(`^(.*)expected \S+ value but got "EOL" \(<EOL>\)$`)
	flagForValue = regexp.MustCompile(`^(--[\w-]+): expected \S+ value but got "(.*)" \((?:short|long) flag\).*$`)
)

// explainParseError rewrites parser errors as actionable messages.
func explainParseError(err error, args []string) error {
	text := err.Error()
	if found := noNumber.FindStringSubmatch(text); found != nil {
		digits := strings.NewReplacer(",", "", "_", "", " ", "", "'", "").Replace(found[2])
		if digits != found[2] && onlyDigits(digits) {
			return fmt.Errorf("%s%q is not an integer: use %s", found[1], found[2], digits)
		}
		return fmt.Errorf("%s%q is not an integer such as 20000", found[1], found[2])
	}
	if found := noValue.FindStringSubmatch(text); found != nil {
		return errors.New(found[1] + "a value is missing")
	}
	if found := flagForValue.FindStringSubmatch(text); found != nil {
		return fmt.Errorf("%s: a value is missing; write %s=%s if that is the value", found[1], found[1], found[2])
	}
	if found := unknownFlag.FindStringSubmatch(text); found != nil && removedFlags[found[1]] != "" {
		return fmt.Errorf("--%w", removedFlagError(found[1]))
	}
	for _, arg := range args {
		if len(arg) > 1 && arg[0] == '-' && arg[1] >= '0' && arg[1] <= '9' {
			return fmt.Errorf("%w; if %s is a code, write -- before it", err, arg)
		}
	}
	return err
}

// suggestCommand suggests the right command when two words are swapped. It also checks run-time errors,
// since the second word may have parsed as an argument.
func (l *commandLine) suggestCommand(err error, args []string) error {
	if code := exitCode(err); len(args) < 2 || code != exitUsage && code != exitFailure && code != exitNotFound {
		return err
	}
	if hint := missingCommandHint(args[0], args[1]); hint != "" {
		return fmt.Errorf("%w; %s", err, hint)
	}
	for _, group := range l.parser.Model.Children {
		if group.Name != args[1] {
			continue
		}
		for _, command := range group.Children {
			if command.Type == kong.CommandNode && !command.Hidden && command.Name == args[0] {
				return fmt.Errorf("%w; did you mean scrip %s %s?", err, group.Name, command.Name)
			}
		}
	}
	return err
}

// missingCommandHint returns the alternative to a commonly guessed subcommand. These words cannot
// be reserved, because "scrip voucher list" shows the code named "list" if there is one.
func missingCommandHint(group, command string) string {
	switch group + " " + command {
	case "voucher list", "voucher ls":
		return "to list codes, run scrip export voucher"
	case "campaign list", "campaign ls":
		return "to list campaigns, use the console or GET /v1/campaigns"
	case "campaign create":
		return "to create a campaign, use the console or POST /v1/campaigns"
	}
	return ""
}

func onlyDigits(text string) bool {
	return text != "" && strings.Trim(text, "0123456789") == ""
}
