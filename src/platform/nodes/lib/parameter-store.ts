import parameterStore from '../scripts/shared/parameter-store.py'
import signRequest from '../scripts/shared/sign-request.py'
import ssmEndpoint from '../scripts/shared/ssm-endpoint.py'
import shellFunction from './parameter-store.sh'
import { withoutProse } from './without-comments.ts'

/** The commands that start nodes need the room for the user's settings, so empty lines go, and one space stands for each level of indentation. */
const narrow = (source: string) =>
  source.replace(/^( *'')?\n/gm, '').replace(/^( {4})+/gm, (levels) => ' '.repeat(levels.length / 4))

/** parameter-store.sh with the Python program that it runs. */
export const PARAMETER_STORE = `PARAMETER_STORE_PY=$(cat <<'END_OF_PYTHON'
${narrow([ssmEndpoint, signRequest, parameterStore].map(withoutProse).join('\n'))}
END_OF_PYTHON
)
${shellFunction}`
