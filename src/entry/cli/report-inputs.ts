import { reportFile } from '../../actions/verify-ha/report/report-file.ts'
import { verifyInputs } from '../../actions/verify-ha/verify-inputs.ts'

/** Options of the command `report`. */
export const reportInputs = {
  report: reportFile
    .meta({ valueName: 'FILE' })
    .describe('Path of an ha-report.json from this or an earlier release.'),
  'html-path': verifyInputs['html-path'].describe(
    'Path of the HTML report. Default: ha-report.html next to the JSON report.',
  ),
  'junit-path': verifyInputs['junit-path'],
  'compare-with': verifyInputs['compare-with'],
}
