/** Masks credentials in text that we quote, such as a line of somebody's log. */

const mask = '***';

/** The end of a field's name, as in `DB_PASSWORD`, `sessionPasswd`, `PASSWORD_2` or `x-api-key`. */
const secretName = String.raw`(?:pass(?:words?|wd|phrase|code)|(?<![a-z])(?:pass|pw|sig)|pwd|secret|credentials?|(?:api|access|account|private|secret|encryption|signing|master)[-_]?key(?:[-_]?base)?|superDigest|auth|signature|token|jwt)(?:[-_]?\d{1,2})?`;
/** What comes between a field's name and its value. A logger may colour either, and Ruby and Scala write arrows. */
const colour = String.raw`(?:\x1b\[[\d;]*m)*`;
const separator = String.raw`\\?["']?${colour}\s*(?:[=:]>?|->)\s*`;
const quotedValue = String.raw`b?\\?"(?:[^"\\]|\\[^"]|\\"(?![,}\s]))*(?:\\?")?|b?'(?:[^'\\]|\\.)*'?`;

/** Each pattern's first group stays, and the rest of its match is the secret. */
const patterns: readonly RegExp[] = [
  // A URL's password may contain an `@` or a `/` that nobody has escaped.
  // Its user may be a mail address, and JSON may escape the slashes.
  /(:\\?\/\\?\/[^\s:/]*:)\S*(?=@)/g,
  // The same in a URL that is encoded as a parameter of another.
  /(%3A%2F%2F(?:(?!%3A|%2F)\S)*%3A)\S*(?=%40)/gi,
  // A URL that has a token in the place of its user.
  /(:\/\/)[^\s:/@]{16,}(?=@)/g,
  // Addresses without a scheme: Go's `user:password@tcp(host)`, and Oracle's `thin:user/password@host`.
  /(\w:)[^\s:]+(?=@(?:tcp|unix)\()/g,
  /(:thin:\w+\/)\S+(?=@)/g,
  // A plain `user:password@host`. A mail address, a process id, an image's digest and a Java object only look like one.
  /((?<![^\s"'=(,])(?!(?:mailto|e?mail|from|to):)[\w.-]{1,64}:)(?!\\?\/|\d{1,7}@)[^\s:"']{1,200}(?=@(?!sha\d+:|[\da-f]{6,8}(?![\w.:/-]))(?:[a-z]|\d+(?:\.\d+){3}))/gi,
  // Elsewhere than in a URL's query, a `key` is usually that of a map.
  /([?&]key=)[^\s&#"']+/gi,
  // JAAS lists a server's users as `user_NAME="password"`.
  new RegExp(
    String.raw`(\buser_(?!(?:id|name|agent|email|role|type)\s*=)[\w.@-]{1,64}\s*=\s*)(?=\\?")(?:${quotedValue})`,
    'g',
  ),
  // The values of these headers have spaces.
  new RegExp(String.raw`((?:authorization|cookie)\\?["']?\s*[=:]>?\s*)(?:${quotedValue}|.+)`, 'gi'),
  /(\b(?:Bearer|Basic) )(?=\S*[\d=.])[\w.~+/=-]{8,}/g,
  // A token that is only a number is a fencing token, which a report needs.
  new RegExp(
    String.raw`(${secretName}${separator})(?!(?<=token\W*)\s*\d+(?![\w.-]*[a-z]))(?:${quotedValue}|\[[^\]]*\]\S*|(?:[^\s&]|&(?![\w.[\]-]+=))+)`,
    'gi',
  ),
  new RegExp(String.raw`(--[\w-]{0,30}${secretName} +)(?:${quotedValue}|\S+)`, 'gi'),
  // An XML element, and a pair as Python prints it.
  new RegExp(String.raw`(<[\w:.-]{0,30}${secretName}>)(?!(?<=token>)\d+<)[^<]+`, 'gi'),
  new RegExp(String.raw`(\(["'][\w-]{0,30}${secretName}["'], *)(?:${quotedValue})`, 'gi'),
  // Command lines: `curl -u user:password` and `mysql -ppassword`.
  /(\bcurl\b.{0,300}? (?:-u ?|--user[ =])["']?[^\s:]*:)[^\s"']+/g,
  /(\bmysql\w*\b.{0,300}? -p)\S+/g,
  // ZooKeeper's own logins.
  /(\bdigest[\s:,'"]+[^\s:'"]+:)[^\s'"]+/g,
];

/** How vendors' keys begin. */
const keyPrefixes = [
  // Payments and shops.
  '[sr]k_|whsec_|sq0(?:atp|csp)-|shp(?:at|ca|pa|ss)_',
  // Language models.
  'sk-|gsk_|xai-|pplx-|hf_|r8_|nvapi-|lsv2_|pcsk_',
  // Code hosts and registries.
  'gh[opsur]_|github_pat_|gl(?:pat|dt|rt|ptt|cbt|oas)-|ATATT|ATBB|npm_|pypi-|rubygems_|dckr_(?:pat|oat)_',
  // Clouds and databases.
  String.raw`AIza|ya29\.|GOCSPX-|1//0|do[opr]_v1_|dapi|hv[sbr]\.|dp\.(?:pt|st|sa)\.|pscale_|sbp_|sb_secret_|nfp_|tskey-`,
  // Messages, monitoring and other services.
  String.raw`xox[a-z][-.]|xapp-|SG\.|xkeysib-|gl(?:sa|c)_|sntry[su]_|NRAK-|PMAK-|lin_api_|ntn_|figd_|AGE-SECRET-KEY-`,
];

/** Secrets that need no name beside them. The whole match is the secret. */
const shapes = [
  // A JSON Web Token, signed or encrypted, begins with JSON in Base64. Any other such text may be a login too.
  String.raw`(?:eyJ|e[wy][\w-]{8,200}\.e[wy])[\w+/=-]{10,}(?:\.{1,2}[\w=-]+)*`,
  // A key is random, so it has a capital or a long run without a break. A name such as `npm_config_registry` has neither.
  String.raw`(?:${keyPrefixes.join('|')})(?=[\w.+/=-]{16})(?=[\w.+/=-]{0,80}?(?:[A-Z]|[a-z\d]{16}))[\w+/=-]+(?:\.[\w+/=-]+)*`,
  String.raw`[sr]k_(?:live|test)_\w+`,
  // AWS's key id, and the secret key if it follows.
  String.raw`A[KS]IA[A-Z\d]{16}(?:\W{1,4}[A-Za-z\d+/]{40}(?![A-Za-z\d+/]))?`,
  // Twilio, Mailgun, Mailchimp, Telegram and Microsoft Entra.
  String.raw`(?:SK|key-)[\da-f]{32}\b|[\da-f]{32}-us\d{1,2}\b|(?:bot)?\d{8,10}:AA[\w-]{30,}|[\w~.-]{3}\dQ~[\w~.-]{30,}`,
  // Whoever knows the path of a webhook can post to it.
  String.raw`(?<=hooks\.slack\.com/|discord(?:app)?\.com/api/webhooks/)[\w/-]{20,}`,
  // One full line of a key in PEM, since a log may print each line as a record.
  String.raw`(?<![+/_-])(?=\S{0,63}[A-Z])(?=\S{0,63}[g-z])(?=\S{0,63}\d)[A-Za-z\d+/]{64}(?:[A-Za-z\d+/]{6}){0,2}(?![\w+/-])`,
];
/** A word also begins after an escape, as in `%20` or `\n`, and after a colour. */
const wordStart = String.raw`(?:(?<![A-Za-z\d])|(?<=%[\dA-Fa-f]{2}|\\[nrt]|\[[\d;]{0,12}m))`;
const privateKey = String.raw`-{4,5} ?BEGIN [A-Z\d ]{0,30}PRIVATE KEY[^]*?(?:END [A-Z\d ]{0,30}PRIVATE KEY[A-Z ]*-*|$)`;
const knownShape = new RegExp(`${privateKey}|${wordStart}(?:${shapes.join('|')})`, 'g');

/** Most lines have none of these, and a log has millions of lines. */
const mayHaveSecret =
  /@|%40|curl|mysql|jwt|pass|pw|secret|credential|key|auth|sig|token|cookie|Bearer|Basic|digest|user_/i;
const secretField = new RegExp(`(?:${secretName}|authorization|cookie)$`, 'i');

/** Limitation: a secret that has neither a name beside it nor a known shape looks like any other word. */
export function withoutCredentials(text: string): string {
  // Shapes come first, because a name's pattern would mask only the first word of a private key.
  const rest = text.replace(knownShape, mask);
  if (!mayHaveSecret.test(rest)) return rest;
  return patterns.reduce((masked, pattern) => masked.replace(pattern, `$1${mask}`), rest);
}

/** The same for a field of a JSON record. */
export function withoutCredential(name: string, value: unknown): unknown {
  return secretField.test(name) && typeof value !== 'number' ? mask : value;
}
