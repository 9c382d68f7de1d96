// Chooses the name that a program's author would recognize.

const generalName =
  /^(?:index|main|mainkt|app|appkt|application|program|server|service|run|start|cli|manage|artisan|console|wsgi|asgi|celery|bundle|package\.json|pom\.xml|a\.out|quarkus-run|(?:jar|war|properties)launcher|__main__|__init__|__debug_bin\d*)$/i;
const generalFolder =
  /^(?:src|source|dist|build|out|output|target|bin|obj|libs?|cmd|app|main|java|kotlin|scala|classes|production|debug|release|publish|quarkus-app|esm|cjs|net\d[\w.-]*|(?:linux|osx|win)-\w+|\..*)$/i;
/** The name of a home folder is the name of an account, which must not appear in exports. */
const homeFolder = /^(?:[A-Za-z]:)?\/(?:(?:home|Users|var\/home)\/[^/]+|root|tmp|)$/i;
const nameLengthMax = 100;

export const scriptExtension = /\.(?:py[wcz]?|[cm]?[jt]sx?|[jw]ar|java|dll|rb|php|phar|pl|go)$/i;

/** A version can continue with qualifiers, timestamps and commit hashes. Any other word begins the classifier. */
const jarVersion =
  /-v?\d+(?:\.\d[^\\/-]*|(?=-SNAPSHOT))(?:-(?:(?:SNAPSHOT|RELEASE|Final|GA|dirty|dev|alpha|beta|rc|cr|m|pre)[\d.]*|g?[\da-f]{7,}|\d[^\\/-]*))*(?=(?:-[^\\/]*)?\.[jw]ar$)/i;
/** These classifiers describe the packaging, and not the program. */
const packaging = /-(?:jar-with-dependencies|all|shaded|fat|uber|standalone|assembly|runner|exec|boot)(?=\.[jw]ar$)/i;

/** Removes the version from a jar's name or path, so that the next build has the same one. */
export const withoutJarVersion = (jar: string): string => jar.replace(jarVersion, '');

export const fileStem = (file: string): string =>
  withoutJarVersion(file.replace(packaging, ''))
    .replace(scriptExtension, '')
    .replace(/\.exe$/i, '');

export const isGeneralName = (name: string): boolean => generalName.test(name);

/** Returns the name of the nearest folder that has a specific one. */
export function findFolderName(directory: string | null): string | undefined {
  const folders = directory?.split(/[\\/]/) ?? [];
  while (folders.length > 0 && !homeFolder.test(folders.join('/') || '/')) {
    const folder = folders.pop() ?? '';
    if (!generalFolder.test(folder) && !/^(?:[A-Za-z]:)?$/.test(folder)) return folder;
  }
  return undefined;
}

/** Replaces a general name with that of its folder, if that is specific. */
export const chooseName = (name: string, directory: string | null): string =>
  (isGeneralName(name) ? findFolderName(directory) : undefined) ?? name;

/** Removes the control characters that a file name can hold, because names are printed to terminals. */
export const toPrintable = (name: string): string => name.replace(/\p{C}/gu, '').slice(0, nameLengthMax);
