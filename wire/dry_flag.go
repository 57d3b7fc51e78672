package wire

import "github.com/scrip-engine/scrip/internal/dryrun"

// The server scans most bodies for a dry run flag before it decodes them. The decoders of checkout
// requests detect the flag themselves, which saves that pass.

// noteDryFlag records whether the current field, which the decoder will not store, requests a dry
// run. It does not consume the value.
func (f *fields) noteDryFlag() {
	if !dryrun.IsName(f.it.key) {
		return
	}

	first := f.r.d.peek()
	isFalseOrNull := first == 'f' || first == 'n'
	f.skippedDry = f.skippedDry || !isFalseOrNull
}

func errNoDryRun() *FieldError { return notSupported(dryrun.Name, dryrun.Unsupported) }

func errMisspelledDry() *FieldError {
	return fieldErr(KeyInvalidPayload, dryrun.Name, "must be true for a dry run; dry_run and dryRun are not supported")
}
