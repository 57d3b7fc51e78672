// Package xlsxtest writes minimal workbooks for tests.
package xlsxtest
