import parameterStore from '../scripts/shared/parameter-store.py'
import signRequest from '../scripts/shared/sign-request.py'
import ssmEndpoint from '../scripts/shared/ssm-endpoint.py'
import shellFunction from './parameter-store.sh'

/** The commands that start nodes need the room for the user's settings. */
export const withoutComments = (source: string) => source.replace(/^ *(#.*|"""[\s\S]*?""")\n/gm, '')

/** parameter-store.sh with the Python program that it runs. */
export const PARAMETER_STORE = withoutComments(`PARAMETER_STORE_PY=$(cat <<'END_OF_PYTHON'
${[ssmEndpoint, signRequest, parameterStore].join('\n')}
END_OF_PYTHON
)
${shellFunction}`)
