// Package bulk implements imports, exports, code generation, bulk updates and undo. Package jobs
// parses the files and runs the jobs.
//
//   - B1 A file is read in full before its job starts, and rejected as a whole if it would be
//     misread.
//   - B2 A job resumes after a crash, restart or leader change, and applies nothing twice.
//   - B3 A job is admitted only if it fits in memory outside the reserve for redemptions.
//   - B4 Every failed row is recorded in a list that can be resubmitted.
package bulk
