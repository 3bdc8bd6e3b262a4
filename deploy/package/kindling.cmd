@echo off
rem kindling: starts Kindling on Windows. Installed as HOME\bin\kindling.cmd beside HOME\kindling.jar and HOME\lib.
rem
rem JAVA_HOME            the Java to use; if it is missing or older than 25, the java on the PATH
rem KINDLING_JAVA_OPTS   JVM options, separated by blanks, in place of those in HOME\lib\*.args
rem
rem The script "kindling" beside this one explains the options. Windows has no native cryptography, so peers keep the
rem optimising compiler. No variable here starts with KINDLING_, because the program reads those as settings.
setlocal EnableExtensions DisableDelayedExpansion
for %%d in ("%~dp0..") do set "k_home=%%~fd"

set k_major=0
if not defined JAVA_HOME goto on_path
set "k_java=%JAVA_HOME:"=%\bin\java.exe"
call :read_version
if %k_major% geq 25 goto found
:on_path
set k_java=
for %%j in (java.exe) do set "k_java=%%~$PATH:j"
call :read_version
if %k_major% geq 25 goto found
echo kindling: Java 25 or newer is missing. Install it, such as from https://adoptium.net, or set JAVA_HOME.>&2
exit /b 1

:found
set k_role=short
for %%c in (peer tracker) do if "%~1"=="%%c" set k_role=%%c
for %%c in (host init join) do if "%~1"=="%%c" set k_role=peer
for %%c in (demo show compare up network child doctor capsule backup lab bench man-pages share-classes) do if "%~1"=="%%c" set k_role=other
set "k_command=-%~1"
if "%k_command:~1,1%"=="@" set k_role=other

set k_options=--add-opens=java.base/java.nio=ALL-UNNAMED --add-opens=java.base/sun.nio.ch=ALL-UNNAMED -XX:+DisplayVMOutputToStderr
for %%c in (peer tracker host init join up demo show) do if "%~1"=="%%c" set k_options=%k_options% -XX:+ExitOnOutOfMemoryError
set k_options=%k_options% --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow

rem Options that the JVM reads by itself. Copied late and without quotation marks, so that their ampersands stay text.
setlocal EnableDelayedExpansion
set "k_user=- !JAVA_TOOL_OPTIONS! !JDK_JAVA_OPTIONS! !_JAVA_OPTIONS!"
set "k_user=%k_user:"=%"
set "k_rest=%k_user:-Xlog=%"
set "k_rest=%k_rest:-verbose=%"
set k_log=
if "%k_rest%"=="%k_user%" set k_log=-Xlog:all=off:stdout -Xlog:all=warning:stderr
set "k_rest=%k_user:+UseParallelGC=%"
set "k_rest=%k_rest:+UseG1GC=%"
set "k_rest=%k_rest:+UseZGC=%"
set "k_rest=%k_rest:+UseShenandoahGC=%"
set "k_rest=%k_rest:+UseEpsilonGC=%"
set "k_rest=%k_rest:-UseSerialGC=%"
set "k_rest=%k_rest:VMOptionsFile=%"
set "k_rest=%k_rest:XX:Flags=%"
set "k_rest=%k_rest: @=%"
set k_collector=
if "%k_rest%"=="%k_user%" set k_collector=serial
endlocal & set "k_options=%k_options% %k_log%" & set "k_collector=%k_collector%"

if defined KINDLING_JAVA_OPTS goto start
if not defined k_collector goto start
set k_options=%k_options% "@%k_home%\lib\%k_role%.args" -XX:TrimNativeHeapInterval=0

:start
"%k_java%" %k_options% %KINDLING_JAVA_OPTS% -cp "%k_home%\kindling.jar" org.kindling.cli.Main %*
exit /b %ERRORLEVEL%

rem Sets k_major to the version of k_java, which prints: NAME full version "25.0.1+2". This starts no JVM.
:read_version
set k_major=0
if not defined k_java exit /b
if not exist "%k_java%" exit /b
set k_version=0
for /f "tokens=2,4" %%a in ('call "%k_java%" -fullversion 2^>^&1') do if "%%a"=="full" set "k_version=%%~b"
for /f "delims=.-+" %%v in ("%k_version%") do set "k_major=%%v"
exit /b
